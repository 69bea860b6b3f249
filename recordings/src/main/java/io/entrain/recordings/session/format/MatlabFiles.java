package io.entrain.recordings.session.format;

import io.entrain.files.DataFileException;
import io.entrain.recordings.session.storage.MatlabVariables;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import us.hebi.matlab.mat.format.BufferAllocator;
import us.hebi.matlab.mat.format.Mat5Reader;
import us.hebi.matlab.mat.format.Mat5Tag;
import us.hebi.matlab.mat.format.Mat5Type;
import us.hebi.matlab.mat.types.Array;
import us.hebi.matlab.mat.types.MatFile;
import us.hebi.matlab.mat.types.Source;
import us.hebi.matlab.mat.types.Sources;

/** Opens MATLAB files of version 5 to 7, within the memory that their size can explain. */
final class MatlabFiles {
  /** Deflate cannot compress better than this. */
  private static final long MAX_RATIO = 1032;

  private static final long ALWAYS_ALLOWED = 16 << 20;
  private static final byte[] SIGNATURE = "MATLAB 5.0 MAT-file".getBytes(StandardCharsets.US_ASCII);

  private MatlabFiles() {}

  /** Whether a file has the signature of these versions. */
  static boolean isMatlab(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return Arrays.equals(in.readNBytes(SIGNATURE.length), SIGNATURE);
    }
  }

  /** Reads all variables of a file. */
  static MatlabVariables variables(Path source) throws IOException {
    try (Source bytes = Sources.openFile(source.toFile())) {
      long limit = Math.min(ALWAYS_ALLOWED + Files.size(source) * MAX_RATIO, Runtime.getRuntime().maxMemory() / 2);
      BufferAllocator memory = new LimitedMemory(source, limit);
      MatFile file = new LimitedReader(source, bytes, limit).setBufferAllocator(memory).disableSubsystemProcessing().readMat();
      return MatlabVariables.of(source, file);
    } catch (IOException e) {
      if (e.getCause() instanceof DataFileException refusal) {
        throw refusal;
      }
      throw e;
    }
  }

  /** Refuses arrays that claim more elements or bytes than the file can contain. */
  private static final class LimitedReader extends Mat5Reader {
    /** Bytes that an element needs at least: those of its type and its length. */
    private static final int ELEMENT_BYTES = 8;

    private final Path path;
    private final long bytes;

    LimitedReader(Path path, Source source, long bytes) {
      super(source);
      this.path = path;
      this.bytes = bytes;
    }

    private void require(long elements) {
      if (elements < 0 || elements > bytes / ELEMENT_BYTES) {
        throw new DataFileException(path, "an array of " + elements + " elements", "is damaged: the file is too small for it");
      }
    }

    @Override
    protected Array[][] readValues(EntryHeader header, int fields, String[] names) throws IOException {
      require((long) fields * header.getNumElements());
      return super.readValues(header, fields, names);
    }

    @Override
    protected Array readCell(EntryHeader header) throws IOException {
      require(header.getNumElements());
      return super.readCell(header);
    }

    @Override
    protected Mat5Tag readTagWithExpectedType(Mat5Type type) throws IOException {
      Mat5Tag tag = super.readTagWithExpectedType(type);
      if (tag.getNumBytes() < 0 || tag.getNumBytes() > bytes) {
        throw new DataFileException(path, "an array of " + tag.getNumBytes() + " bytes", "is damaged: the file is too small for it");
      }
      return tag;
    }

    @Override
    protected Mat5Reader createChildReader(Source source) {
      LimitedReader child = new LimitedReader(path, source, bytes);
      child.filter = filter;
      child.mcos = mcos;
      child.bufferAllocator = bufferAllocator;
      return child;
    }
  }

  /** Allocates at most as much memory as the file can contain when it is decompressed. */
  private static final class LimitedMemory implements BufferAllocator {
    private final Path path;
    private long remaining;

    LimitedMemory(Path path, long bytes) {
      this.path = path;
      this.remaining = bytes;
    }

    @Override
    public ByteBuffer allocate(int capacity) {
      remaining -= capacity;
      if (capacity < 0 || remaining < 0) {
        throw new DataFileException(path, "MATLAB file", "is damaged, or needs more memory than is available");
      }
      return ByteBuffer.allocate(capacity);
    }

    @Override
    public void release(ByteBuffer buffer) {
      remaining += buffer.capacity();
    }
  }
}
