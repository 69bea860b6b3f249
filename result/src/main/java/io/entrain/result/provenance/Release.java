package io.entrain.result.provenance;

/** The version of this program. */
public final class Release {
  private Release() {}

  /** Name and version of this program as files name it. */
  public static String signature() {
    return "entrain " + version();
  }

  /** Name and version of this program for the heading of a page. */
  public static String title() {
    return "Entrain " + version();
  }

  /** Version of this program. */
  public static String version() {
    String released = Release.class.getPackage().getImplementationVersion();
    return released == null ? "(development)" : released;
  }
}
