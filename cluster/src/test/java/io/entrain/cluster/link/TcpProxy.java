package io.entrain.cluster.link;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A TCP proxy that can delay, repeat, damage and interrupt a connection. */
public final class TcpProxy implements Closeable {
  private final ServerSocket server;
  private final InetSocketAddress target;
  private final int longestPart;
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();
  private final Direction toTarget = new Direction();
  private final Direction toClient = new Direction();

  /** One direction of the connection. */
  public static final class Direction {
    private boolean held;
    private boolean doubled;
    private boolean damaged;

    /** Stops all bytes until {@link #release}. */
    public synchronized void hold() {
      held = true;
    }

    public synchronized void release() {
      held = false;
      notifyAll();
    }

    /** Repeats the next bytes. */
    synchronized void repeatNext() {
      doubled = true;
    }

    /** Changes a bit in the next bytes. */
    synchronized void damageNext() {
      damaged = true;
    }

    private synchronized int copies(byte[] part, int length) throws InterruptedException {
      while (held) {
        wait();
      }
      if (damaged) {
        part[length / 2] ^= 4;
      }
      int copies = doubled ? 2 : 1;
      damaged = false;
      doubled = false;
      return copies;
    }
  }

  /** Forwards bytes to {@code target} in parts of 1 to {@code longestPart} bytes. */
  public TcpProxy(InetSocketAddress target, int longestPart) {
    this.target = target;
    this.longestPart = longestPart;
    try {
      server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    inThread(this::accept);
  }

  public InetSocketAddress address() {
    return (InetSocketAddress) server.getLocalSocketAddress();
  }

  /** Direction from the client to the target. */
  public Direction toTarget() {
    return toTarget;
  }

  /** Direction from the target to the client. */
  Direction toClient() {
    return toClient;
  }

  /** Closes all connections. */
  public void cut() {
    TestNodes.close(sockets);
  }

  private void accept() throws IOException {
    while (true) {
      Socket from = server.accept();
      Socket to = new Socket(target.getAddress(), target.getPort());
      from.setTcpNoDelay(true);
      to.setTcpNoDelay(true);
      sockets.add(from);
      sockets.add(to);
      inThread(() -> forward(from, to, toTarget));
      inThread(() -> forward(to, from, toClient));
    }
  }

  private void forward(Socket from, Socket to, Direction direction) throws IOException, InterruptedException {
    try (from;
        to) {
      InputStream in = from.getInputStream();
      OutputStream out = to.getOutputStream();
      byte[] part = new byte[longestPart];
      int length = 0;
      for (int count = 0; length >= 0; count++) {
        length = in.read(part, 0, count % longestPart + 1);
        for (int copies = length > 0 ? direction.copies(part, length) : 0; copies > 0; copies--) {
          out.write(part, 0, length);
        }
      }
    }
  }

  private interface Task {
    void run() throws IOException, InterruptedException;
  }

  private static void inThread(Task task) {
    Thread.ofPlatform()
        .daemon()
        .start(
            () -> {
              try {
                task.run();
              } catch (IOException | InterruptedException e) {
                // The connection is closed, which ends the task.
              }
            });
  }

  @Override
  public void close() throws IOException {
    server.close();
    cut();
    toTarget.release();
    toClient.release();
  }
}
