package io.entrain.cluster.link;

import io.entrain.engine.synapse.SpikeList;
import io.entrain.network.NeuronRange;
import java.nio.ByteBuffer;

/**
 * Encodes and decodes the spikes of one node in successive steps. They are a table of bits, with a row for each step and a column for each
 * neuron of the node, which is sent in the shorter of two forms. A bit set contains the table row by row, low bits first. A list contains,
 * for each spike, the number of zeros since the previous one as a variable-length integer: seven bits a byte, low bits first, the high bit
 * set if more bytes follow. Allocates nothing. Not thread-safe.
 */
final class SpikePayload {
  /** Forms of a payload, as coded in one bit of a frame. */
  static final int LIST = 0;
  static final int BITS = 1;

  private final int node;
  private final NeuronRange neurons;
  private final int maxBits;
  /** Row that is being decoded: its step, the position of the bit after it, and the spikes read so far. */
  private int step;
  private int rowEnd;
  private SpikeList row = new SpikeList(0);

  /**
   * Creates a codec for spikes that {@code node} sends.
   *
   * @param neurons neurons of the node that has fired them, which may be another one
   * @param delay maximum number of steps
   */
  SpikePayload(int node, NeuronRange neurons, int delay) {
    this.node = node;
    this.neurons = neurons;
    maxBits = Math.multiplyExact(neurons.size(), delay);
  }

  /** Maximum length of a payload in bytes, in both forms. */
  int maxBytes() {
    return Math.ceilDiv(maxBits, Byte.SIZE);
  }

  /**
   * Appends the payload to {@code out}.
   *
   * @return form of the payload, {@link #LIST} or {@link #BITS}
   */
  int write(SpikeBatch spikes, ByteBuffer out) {
    requireOwn(spikes);
    int begin = out.position();
    int end = begin + Math.ceilDiv(bits(spikes), Byte.SIZE);
    int next = 0;
    int zero = -neurons.from();
    for (int at = spikes.firstStep(); at <= spikes.lastStep(); at++) {
      SpikeList fired = spikes.spikes(at);
      for (int i = 0; i < fired.size(); i++) {
        int bit = zero + fired.neuron(i);
        if (out.position() + gapBytes(bit - next) > end) {
          writeBits(spikes, out.position(begin), end);
          return BITS;
        }
        writeGap(bit - next, out);
        next = bit + 1;
      }
      zero += neurons.size();
    }
    return LIST;
  }

  private void writeBits(SpikeBatch spikes, ByteBuffer out, int end) {
    int base = 0;
    int bits = 0;
    int zero = -neurons.from();
    for (int at = spikes.firstStep(); at <= spikes.lastStep(); at++) {
      SpikeList fired = spikes.spikes(at);
      for (int i = 0; i < fired.size(); i++) {
        int bit = zero + fired.neuron(i);
        while (bit - base >= Byte.SIZE) {
          out.put((byte) bits);
          bits = 0;
          base += Byte.SIZE;
        }
        bits |= 1 << (bit - base);
      }
      zero += neurons.size();
    }
    while (out.position() < end) {
      out.put((byte) bits);
      bits = 0;
    }
  }

  /**
   * Decodes all remaining bytes of {@code in}.
   *
   * @param into receives the spikes; must be empty and have the steps of the payload
   */
  void read(int form, ByteBuffer in, SpikeBatch into) {
    step = into.firstStep();
    rowEnd = neurons.size();
    row = into.spikes(step);
    if (form == LIST) {
      readList(in, into);
    } else {
      readBits(in, into);
    }
  }

  private void readList(ByteBuffer in, SpikeBatch into) {
    int end = bits(into);
    long next = 0;
    while (in.hasRemaining()) {
      long bit = next + readGap(in);
      add(bit, end, into);
      next = bit + 1;
    }
  }

  private void readBits(ByteBuffer in, SpikeBatch into) {
    int end = bits(into);
    int bytes = Math.ceilDiv(end, Byte.SIZE);
    if (in.remaining() != bytes) {
      throw protocolError("a bit set of " + in.remaining() + " bytes instead of " + bytes);
    }
    for (long base = 0; in.hasRemaining(); base += Byte.SIZE) {
      for (int bits = in.get() & 0xff; bits != 0; bits &= bits - 1) {
        add(base + Integer.numberOfTrailingZeros(bits), end, into);
      }
    }
  }

  /** Adds the spike of a bit, which must be after those already added. */
  private void add(long bit, int end, SpikeBatch into) {
    if (bit >= end) {
      throw protocolError("a spike after those of its last neuron in " + into);
    }
    while (bit >= rowEnd) {
      rowEnd += neurons.size();
      row = into.spikes(++step);
    }
    row.add((int) bit - rowEnd + neurons.to());
  }

  private int bits(SpikeBatch spikes) {
    return neurons.size() * (spikes.lastStep() - spikes.firstStep() + 1);
  }

  private long readGap(ByteBuffer in) {
    long gap = 0;
    for (int shift = 0; shift < Integer.SIZE && in.hasRemaining(); shift += 7) {
      int part = in.get();
      gap |= (part & 0x7fL) << shift;
      if (part >= 0) {
        return gap;
      }
    }
    throw protocolError("a list with an incomplete or too large number");
  }

  private static void writeGap(int gap, ByteBuffer out) {
    int rest = gap;
    while (rest >= 0x80) {
      out.put((byte) (rest | 0x80));
      rest >>>= 7;
    }
    out.put((byte) rest);
  }

  private static int gapBytes(int gap) {
    return gap == 0 ? 1 : (38 - Integer.numberOfLeadingZeros(gap)) / 7;
  }

  private void requireOwn(SpikeBatch spikes) {
    for (int at = spikes.firstStep(); at <= spikes.lastStep(); at++) {
      SpikeList fired = spikes.spikes(at);
      int previous = -1;
      for (int i = 0; i < fired.size(); i++) {
        int neuron = fired.neuron(i);
        if (neuron <= previous || !neurons.contains(neuron)) {
          throw new IllegalArgumentException("neuron " + neuron + " after " + previous + ": must be ascending neurons of node " + node);
        }
        previous = neuron;
      }
    }
  }

  private LinkException protocolError(String what) {
    return new LinkException(LinkException.Kind.PROTOCOL, node, "node " + node + " sent " + what);
  }
}
