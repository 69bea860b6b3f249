package io.entrain.failure;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/**
 * A TCP proxy that can simulate an interrupted network. While it is interrupted for an address, bytes from and to that address are
 * discarded, but connections stay open, as after a pulled cable.
 */
final class NetworkProxy implements Closeable {
  private final ServerSocket server;
  private final int target;
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();
  private volatile Predicate<InetAddress> interrupt = _ -> false;

  /** Forwards connections to a port of 127.0.0.1. */
  NetworkProxy(int target) {
    this.target = target;
    try {
      server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Thread.ofVirtual().start(this::accept);
  }

  int port() {
    return server.getLocalPort();
  }

  /** Discards all bytes from and to these addresses from now on. */
  void interrupt(Predicate<InetAddress> from) {
    interrupt = from;
  }

  /** Ends the interruption. Closes all connections, because some have lost bytes. */
  void restore() {
    interrupt = _ -> false;
    List<Socket> open = List.copyOf(sockets);
    sockets.removeAll(open);
    open.forEach(NetworkProxy::close);
  }

  /** Discards all bytes of some proxies for a time, and then closes their connections, as a firewall or a VPN may do. */
  static void reset(List<NetworkProxy> proxies, Duration outage) {
    proxies.forEach(proxy -> proxy.interrupt(_ -> true));
    LockSupport.parkNanos(outage.toNanos());
    proxies.forEach(NetworkProxy::restore);
  }

  private void accept() {
    while (!server.isClosed()) {
      try {
        connect(server.accept());
      } catch (IOException _) {
        // the proxy is closed
      }
    }
  }

  /** Connects a client to the target; closes the connection if the target does not listen. */
  private void connect(Socket from) {
    try {
      Socket to = new Socket(InetAddress.getLoopbackAddress(), target);
      from.setTcpNoDelay(true);
      to.setTcpNoDelay(true);
      sockets.addAll(List.of(from, to));
      InetAddress source = from.getInetAddress();
      Thread.ofVirtual().start(() -> forward(source, from, to));
      Thread.ofVirtual().start(() -> forward(source, to, from));
    } catch (IOException _) {
      close(from);
    }
  }

  private void forward(InetAddress source, Socket from, Socket to) {
    byte[] part = new byte[1 << 14];
    try (from;
        to) {
      InputStream in = from.getInputStream();
      OutputStream out = to.getOutputStream();
      for (int length = in.read(part); length >= 0; length = in.read(part)) {
        if (!interrupt.test(source)) {
          out.write(part, 0, length);
          out.flush();
        }
      }
    } catch (IOException _) {
      // one end has closed the connection
    }
  }

  private static void close(Socket socket) {
    try {
      socket.close();
    } catch (IOException _) {
      // cannot be used any more in any case
    }
  }

  @Override
  public void close() {
    try {
      server.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    sockets.forEach(NetworkProxy::close);
  }
}
