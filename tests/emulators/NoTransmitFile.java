/**
 * Keeps the JDK from copying files with TransmitFile, which Wine 8 supports only for sockets. It runs as the system class loader, because a
 * node does not pass agents on to its jobs.
 */
public final class NoTransmitFile extends ClassLoader {
  public NoTransmitFile(ClassLoader parent) throws ReflectiveOperationException {
    super(parent);
    java.lang.reflect.Field flag = Class.forName("sun.nio.ch.FileChannelImpl").getDeclaredField("transferToDirectNotSupported");
    flag.setAccessible(true);
    flag.set(null, true);
  }
}
