package io.entrain.gpu.ptx;

import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Memory in words of 32 bits that knows which of its bytes were written. */
final class Allocation {
  private static final int WORD = Integer.BYTES;

  /** Words of a page, the unit in which {@link #clear} works. */
  private static final int PAGE_SHIFT = 8;

  final long bytes;

  /** What it is, for messages. */
  final String name;

  private final int[] words;

  /** Four bits for each word: the bytes that were written. */
  private final byte[] written;

  /** The pages with a word that was written. */
  private final boolean[] used;

  private @Nullable AccessHistory history;

  Allocation(long bytes, String name) {
    this.bytes = bytes;
    this.name = name;
    this.words = new int[Math.toIntExact((bytes + WORD - 1) / WORD)];
    this.written = new byte[words.length];
    this.used = new boolean[(words.length >> PAGE_SHIFT) + 1];
  }

  /** What threads have done with this memory. */
  AccessHistory history() {
    AccessHistory now = history;
    if (now == null) {
      now = new AccessHistory(name, words.length);
      history = now;
    }
    return now;
  }

  /** Forgets what was written, and by whom. */
  void clear() {
    for (int page = 0; page < used.length; page++) {
      if (used[page]) {
        int from = page << PAGE_SHIFT;
        int to = Math.min(from + (1 << PAGE_SHIFT), words.length);
        Arrays.fill(written, from, to, (byte) 0);
        history().clear(from, to);
        used[page] = false;
      }
    }
  }

  /**
   * Reads a value that lies within one or two words.
   *
   * @param at offset in bytes
   * @return the value, or what is there if it was not written; see {@link #isWritten}
   */
  long load(int at, int size) {
    return switch (size) {
      case 4 -> word(at) & 0xffffffffL;
      case 8 -> longWord(at);
      default -> (long) word(at) >>> 8 * (at & 3) & (1L << 8 * size) - 1;
    };
  }

  boolean isWritten(int at, int size) {
    int index = at >> 2;
    return switch (size) {
      case 4 -> written[index] == 15;
      case 8 -> (written[index] & written[index + 1]) == 15;
      default -> (written[index] & mask(at, size)) == mask(at, size);
    };
  }

  void store(int at, int size, long value) {
    if (size == Long.BYTES) {
      setLong(at, value);
    } else if (size == WORD) {
      setWord(at, (int) value);
    } else {
      int index = at >> 2;
      int shift = 8 * (at & 3);
      int bits = (1 << 8 * size) - 1 << shift;
      words[index] = words[index] & ~bits | (int) value << shift & bits;
      written[index] |= (byte) mask(at, size);
      used[index >> PAGE_SHIFT] = true;
    }
  }

  /** Whether a word is there at an offset, aligned and written. */
  boolean hasWord(long at) {
    return canHold(at, WORD) && written[(int) at >> 2] == 15;
  }

  /** As {@link #hasWord}, for 64 bits. */
  boolean hasLong(long at) {
    return canHold(at, Long.BYTES) && (written[(int) at >> 2] & written[((int) at >> 2) + 1]) == 15;
  }

  /** Whether a value of 4 or 8 bytes can be at an offset. */
  boolean canHold(long at, int size) {
    return (at & size - 1) == 0 && at + size <= bytes;
  }

  /** The word at an offset that {@link #hasWord} has checked. */
  int word(int at) {
    return words[at >> 2];
  }

  /** As {@link #word}, for 64 bits. */
  long longWord(int at) {
    return words[at >> 2] & 0xffffffffL | (long) words[(at >> 2) + 1] << 32;
  }

  /** Writes the word at an offset that {@link #canHold} has checked. */
  void setWord(int at, int value) {
    int index = at >> 2;
    words[index] = value;
    written[index] = 15;
    used[index >> PAGE_SHIFT] = true;
  }

  /** As {@link #setWord}, for 64 bits. */
  void setLong(int at, long value) {
    setWord(at, (int) value);
    setWord(at + WORD, (int) (value >>> 32));
  }

  /** The bytes of a word that a value covers, as bits. */
  static int mask(int at, int size) {
    return size >= WORD ? 15 : (1 << size) - 1 << (at & 3);
  }

  /** Sets whole words. */
  void fill(int at, int count, int value) {
    Arrays.fill(words, at >> 2, (at >> 2) + count, value);
    Arrays.fill(written, at >> 2, (at >> 2) + count, (byte) 15);
  }

  /** Copies from the host. */
  void write(int at, MemorySegment source) {
    MemorySegment target = MemorySegment.ofArray(words).asSlice(at, source.byteSize());
    target.copyFrom(source);
    mark(at, source.byteSize());
  }

  private void mark(int at, long size) {
    if (((at | size) & 3) == 0) {
      Arrays.fill(written, at >> 2, (int) (at + size >> 2), (byte) 15);
      return;
    }
    for (int i = at; i < at + size; i++) {
      written[i >> 2] |= (byte) (1 << (i & 3));
    }
  }

  /** The memory as the host sees it. */
  MemorySegment view(int at, long size) {
    return MemorySegment.ofArray(words).asSlice(at, size);
  }

  /** The first byte of a range that nobody wrote, or -1. */
  long firstUnwritten(long at, long size) {
    for (long i = at; i < at + size;) {
      int mask = written[(int) (i >> 2)];
      if (mask == 15) {
        i = (i >> 2) + 1 << 2;
      } else if ((mask >>> (i & 3) & 1) == 0) {
        return i;
      } else {
        i++;
      }
    }
    return -1;
  }

  /** Copies bytes together with the knowledge whether they were written. Offsets and size are multiples of four. */
  void copyTo(Allocation target, int from, int to, int size) {
    System.arraycopy(words, from >> 2, target.words, to >> 2, size >> 2);
    System.arraycopy(written, from >> 2, target.written, to >> 2, size >> 2);
  }
}
