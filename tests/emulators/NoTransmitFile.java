/** An agent that keeps the JDK from copying files with TransmitFile, which Wine 8 supports only for sockets. */
public final class NoTransmitFile {
  private NoTransmitFile() {}

  public static void premain(String options) throws ReflectiveOperationException {
    java.lang.reflect.Field flag = Class.forName("sun.nio.ch.FileChannelImpl").getDeclaredField("transferToDirectNotSupported");
    flag.setAccessible(true);
    flag.set(null, true);
  }
}
