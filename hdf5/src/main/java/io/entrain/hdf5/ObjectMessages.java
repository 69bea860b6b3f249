package io.entrain.hdf5;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** The header messages of an object (a dataset or group), undecoded. */
final class ObjectMessages {
  static final int DATASPACE = 0x01;
  static final int LINK_INFO = 0x02;
  static final int DATATYPE = 0x03;
  static final int OLD_FILL_VALUE = 0x04;
  static final int FILL_VALUE = 0x05;
  static final int LINK = 0x06;
  static final int EXTERNAL_FILES = 0x07;
  static final int LAYOUT = 0x08;
  static final int FILTERS = 0x0B;
  static final int ATTRIBUTE = 0x0C;
  static final int SYMBOL_TABLE = 0x11;
  static final int ATTRIBUTE_INFO = 0x15;
  private static final int CONTINUATION = 0x10;

  private static final int SHARED = 1 << 1;
  private static final int IN_MESSAGE_TABLE = 1;
  private static final int VERSION_1_PREFIX = 16;

  private final MetadataReader file;
  private final List<Message> messages = new ArrayList<>();
  private final Deque<Block> blocks = new ArrayDeque<>();

  private record Message(int type, boolean shared, ByteBuffer data) {
    /** A new little-endian view of the message, positioned at its start. */
    ByteBuffer bytes() {
      return data.duplicate().order(ByteOrder.LITTLE_ENDIAN);
    }
  }

  /** The datatype message and the data of an attribute. */
  record Attribute(ByteBuffer datatype, ByteBuffer data) {}

  private record Block(long address, long length) {}

  private ObjectMessages(MetadataReader file) {
    this.file = file;
  }

  static ObjectMessages of(MetadataReader file, long address) throws IOException {
    ObjectMessages object = new ObjectMessages(file);
    if (file.read(address, 1).get() == 1) {
      object.readVersion1(address);
    } else {
      object.readVersion2(address);
    }
    return object;
  }

  boolean has(int type) {
    return messages.stream().anyMatch(message -> message.type == type);
  }

  /** The first message of a type. A shared message, such as a named datatype, is read from the object that contains it. */
  Optional<ByteBuffer> find(int type) throws IOException {
    return all(type).stream().findFirst();
  }

  /** As {@link #find}, for a message that every valid object of this kind has. */
  ByteBuffer require(int type) throws IOException {
    return find(type).orElseThrow(() -> UnreadableException.damaged("its metadata is incomplete"));
  }

  /** All messages of a type, in order. */
  List<ByteBuffer> all(int type) throws IOException {
    List<ByteBuffer> found = new ArrayList<>();
    for (Message message : messages) {
      if (message.type == type) {
        found.add(message.shared ? readShared(message) : message.bytes());
      }
    }
    return found;
  }

  /** The address of the object that contains a shared message of this one, such as its committed datatype; 0 if it is not shared. */
  long sharedFrom(int type) throws IOException {
    Optional<Message> shared = messages.stream().filter(message -> message.type == type && message.shared).findFirst();
    return shared.isEmpty() ? 0 : owner(shared.get());
  }

  /** An attribute in the header, as JLD2 writes them. Unlike jHDF, this reads those with a committed datatype. */
  Optional<Attribute> attribute(String name) throws IOException {
    for (ByteBuffer message : all(ATTRIBUTE)) {
      int version = message.get();
      boolean shared = (message.get() & 1) != 0;
      int nameBytes = Short.toUnsignedInt(message.getShort());
      int typeBytes = Short.toUnsignedInt(message.getShort());
      int spaceBytes = Short.toUnsignedInt(message.getShort());
      int at = message.position() + (version == 3 ? 1 : 0);
      if (version > 1 && StandardCharsets.UTF_8.decode(message.slice(at, nameBytes - 1)).toString().equals(name)) {
        Message datatype = new Message(DATATYPE, shared, message.slice(at + nameBytes, typeBytes));
        ByteBuffer data = message.position(at + nameBytes + typeBytes + spaceBytes).slice().order(ByteOrder.LITTLE_ENDIAN);
        return Optional.of(new Attribute(shared ? readShared(datatype) : datatype.bytes(), data));
      }
    }
    return Optional.empty();
  }

  private ByteBuffer readShared(Message message) throws IOException {
    return of(file, owner(message)).find(message.type)
        .orElseThrow(() -> UnreadableException.damaged("its metadata refers to an object that lacks it"));
  }

  private long owner(Message shared) throws IOException {
    ByteBuffer reference = shared.bytes();
    int version = reference.get();
    int place = reference.get();
    if (version == 1) {
      reference.position(reference.position() + 6);
    } else if (place == IN_MESSAGE_TABLE) {
      throw UnreadableException.unsupported("has its metadata in a table of shared messages");
    }
    return file.address(reference);
  }

  private void readVersion1(long address) throws IOException {
    ByteBuffer prefix = file.read(address, VERSION_1_PREFIX);
    long length = Integer.toUnsignedLong(prefix.getInt(8));
    blocks.add(new Block(address + VERSION_1_PREFIX, length));
    while (!blocks.isEmpty()) {
      Block block = blocks.remove();
      ByteBuffer bytes = file.read(block.address, block.length);
      while (bytes.remaining() >= 8) {
        int type = Short.toUnsignedInt(bytes.getShort());
        int size = Short.toUnsignedInt(bytes.getShort());
        int flags = bytes.getInt();
        add(type, flags, size, bytes);
      }
    }
  }

  private void readVersion2(long address) throws IOException {
    ByteBuffer prefix = file.read(address, 6);
    MetadataReader.expect(prefix, "OHDR", 2);
    int flags = prefix.get();
    int sizeBytes = 1 << (flags & 3);
    int before = 6 + ((flags & 1 << 5) == 0 ? 0 : 16) + ((flags & 1 << 4) == 0 ? 0 : 4);
    long length = MetadataReader.unsigned(file.read(address + before, sizeBytes), sizeBytes);
    ByteBuffer bytes = file.readChecked(address, Math.addExact(before + sizeBytes + MetadataReader.CHECKSUM_BYTES, length));
    boolean ordered = (flags & 1 << 2) != 0;
    readVersion2(bytes.position(before + sizeBytes), ordered);
    while (!blocks.isEmpty()) {
      Block block = blocks.remove();
      ByteBuffer more = file.readChecked(block.address, block.length);
      readVersion2(more.position("OCHK".length()), ordered);
    }
  }

  /**
   * @param ordered whether messages contain their creation order
   */
  private void readVersion2(ByteBuffer bytes, boolean ordered) {
    int prefix = ordered ? 6 : 4;
    while (bytes.remaining() >= prefix) {
      int type = Byte.toUnsignedInt(bytes.get());
      int size = Short.toUnsignedInt(bytes.getShort());
      int flags = bytes.get();
      bytes.position(bytes.position() + prefix - 4);
      add(type, flags, size, bytes);
    }
  }

  private void add(int type, int flags, int size, ByteBuffer bytes) {
    ByteBuffer data = bytes.slice(bytes.position(), size).order(bytes.order());
    bytes.position(bytes.position() + size);
    if (type == CONTINUATION) {
      blocks.add(new Block(file.address(data), file.length(data)));
    } else {
      messages.add(new Message(type, (flags & SHARED) != 0, data));
    }
  }
}
