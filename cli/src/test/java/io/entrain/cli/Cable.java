package io.entrain.cli;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Passes connections on to a port of this machine, until they are cut. */
final class Cable implements AutoCloseable {
  private final int target;
  private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final List<Socket> connections = new ArrayList<>();

  private final AtomicLong bytes = new AtomicLong();
  private volatile long limit = Long.MAX_VALUE;

  Cable(int target) throws IOException {
    this.target = target;
    Thread.startVirtualThread(this::accept);
  }

  int port() {
    return server.getLocalPort();
  }

  /** From now on, ends each connection when it has carried this number of bytes in one direction. */
  void cutAfter(long count) {
    limit = count;
  }

  /** The bytes that have passed, in both directions. */
  long bytes() {
    return bytes.get();
  }

  /** Ends all connections. New ones are passed on. */
  synchronized void cut() throws IOException {
    for (Socket socket : connections) {
      socket.close();
    }
    connections.clear();
  }

  private void accept() {
    try {
      while (true) {
        connect(server.accept());
      }
    } catch (IOException _) {
      // The cable was closed.
    }
  }

  /** A connection that was accepted just before the cable was closed must not outlive it. */
  private synchronized void connect(Socket client) throws IOException {
    if (server.isClosed()) {
      client.close();
      return;
    }
    Socket node = new Socket(InetAddress.getLoopbackAddress(), target);
    connections.addAll(List.of(client, node));
    pass(client, node);
    pass(node, client);
  }

  private void pass(Socket from, Socket to) {
    Thread.startVirtualThread(() -> {
      try (InputStream in = from.getInputStream(); OutputStream out = to.getOutputStream()) {
        byte[] buffer = new byte[1 << 14];
        long carried = 0;
        for (int length = in.read(buffer); length >= 0 && carried < limit; length = in.read(buffer)) {
          bytes.addAndGet(length);
          out.write(buffer, 0, length);
          carried += length;
        }
      } catch (IOException _) {
        // One side has closed the connection, or it was cut.
      }
    });
  }

  @Override
  public void close() throws IOException {
    server.close();
    cut();
  }
}
