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
  private final List<Connection> connections = new CopyOnWriteArrayList<>();
  private volatile Predicate<InetAddress> interrupt = _ -> false;

  /** A connection through the proxy. */
  final class Connection {
    private final InetAddress source;
    private final Socket client;
    private final Socket node;
    private volatile boolean forgotten;

    private Connection(Socket client, Socket node) {
      source = client.getInetAddress();
      this.client = client;
      this.node = node;
    }

    InetAddress source() {
      return source;
    }

    /** From now on, neither end gets a byte or learns that the other has closed, as behind a firewall that has forgotten them. */
    void forget() {
      forgotten = true;
    }

    /** Whether the end that has opened the connection has given it up. */
    boolean isClosed() {
      return client.isClosed();
    }

    private void forward(Socket from, Socket to) {
      byte[] part = new byte[1 << 14];
      try (from) {
        InputStream in = from.getInputStream();
        OutputStream out = to.getOutputStream();
        for (int length = in.read(part); length >= 0; length = in.read(part)) {
          if (!forgotten && !interrupt.test(source)) {
            out.write(part, 0, length);
            out.flush();
          }
        }
      } catch (IOException _) {
        // one end has closed the connection
      }
      if (!forgotten || to.isClosed()) {
        close();
      }
    }

    private void close() {
      connections.remove(this);
      NetworkProxy.close(client);
      NetworkProxy.close(node);
    }
  }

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

  /** The connections that carry bytes, oldest first. */
  List<Connection> connections() {
    return connections.stream().filter(connection -> !connection.forgotten).toList();
  }

  /** Discards all bytes from and to these addresses from now on. */
  void interrupt(Predicate<InetAddress> from) {
    interrupt = from;
  }

  /** Ends the interruption. Closes all connections, because some have lost bytes. */
  void restore() {
    interrupt = _ -> false;
    connections.forEach(Connection::close);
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
      Connection connection = new Connection(from, to);
      connections.add(connection);
      Thread.ofVirtual().start(() -> connection.forward(from, to));
      Thread.ofVirtual().start(() -> connection.forward(to, from));
    } catch (IOException _) {
      close(from);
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
    connections.forEach(Connection::close);
  }
}
