package io.entrain.hdf5;

import io.entrain.files.AtomicFile;
import io.jhdf.Constants;
import io.jhdf.filter.ByteShuffleFilter;
import io.jhdf.filter.DeflatePipelineFilter;
import io.jhdf.object.message.DataLayout;
import io.jhdf.object.message.DataLayoutMessage;
import io.jhdf.object.message.FilterPipelineMessage;
import io.jhdf.object.message.FilterPipelineMessage.FilterInfo;
import io.jhdf.object.message.Message;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Writes the chunks of a dataset with the filters shuffle and deflate, and then their index. This is a B-tree of version 1, which HDF5 1.8
 * can read, and which has no entries for chunks that are left out. The indexes that jHDF writes have neither property.
 */
final class ChunkWriter {
  /** Higher levels take several times as long, and gain little after shuffling. */
  private static final int[] DEFLATE_LEVEL = {1};
  /** HDF5 reads each node of the tree with room for this number of children. */
  private static final int MAX_CHILDREN = 64;
  private static final int NODE_HEADER_BYTES = 24;
  private static final byte TREE_OF_CHUNKS = 1;
  private static final byte LAYOUT_VERSION = 3;
  private static final byte CHUNKED = 2;
  /** Version 3 of the message, with the flags for chunks that get their space when they are written, and are 0 until then. */
  private static final byte[] FILL_WITH_ZEROS = {3, 3};

  private final int[] extents;
  private final int elementBytes;
  private final List<Child> chunks = new ArrayList<>();
  private long rootAddress = Constants.UNDEFINED_ADDRESS;

  /** A chunk or a node of the tree. {@code start} and {@code bytes}: the indices of its first element, and the size of its first chunk. */
  private record Child(long[] start, int bytes, long address) {}

  /** {@code extents}: the size of a chunk in each dimension. */
  ChunkWriter(int[] extents, int elementBytes) {
    this.extents = extents;
    this.elementBytes = elementBytes;
  }

  /** The size of a chunk before it is compressed. Chunks at the edges of the dataset are padded to it. */
  int chunkBytes() {
    return Arrays.stream(extents).reduce(elementBytes, Math::multiplyExact);
  }

  byte[] compress(byte[] chunk) {
    return new DeflatePipelineFilter().encode(ChunkFilters.shuffle(chunk, elementBytes), DEFLATE_LEVEL);
  }

  /** Writes a compressed chunk at the position of the channel. {@code start}: the indices of its first element, ascending in C order. */
  void append(FileChannel channel, long[] start, byte[] compressed) throws IOException {
    chunks.add(new Child(start.clone(), compressed.length, channel.position()));
    AtomicFile.writeFully(channel, ByteBuffer.wrap(compressed));
  }

  /** Writes the tree at the position of the channel, from its leaves to its root. There must be a chunk. */
  void writeIndex(FileChannel channel) throws IOException {
    long[] end = new long[extents.length];
    Arrays.setAll(end, axis -> chunks.getLast().start[axis] + extents[axis]);
    List<Child> children = chunks;
    for (int level = 0; level == 0 || children.size() > 1; level++) {
      List<Child> nodes = new ArrayList<>();
      for (int first = 0; first < children.size(); first += MAX_CHILDREN) {
        long address = channel.position();
        nodes.add(new Child(children.get(first).start, children.get(first).bytes, address));
        AtomicFile.writeFully(channel, node(address, level, children, first, new Child(end, 0, Constants.UNDEFINED_ADDRESS)));
      }
      children = nodes;
    }
    rootAddress = children.getFirst().address;
  }

  /** The node for some of the children of a level, whose nodes follow each other in the file. {@code end}: the key after all chunks. */
  private ByteBuffer node(long address, int level, List<Child> children, int first, Child end) {
    int keyBytes = 2 * Integer.BYTES + (extents.length + 1) * Long.BYTES;
    int nodeBytes = NODE_HEADER_BYTES + MAX_CHILDREN * (keyBytes + Long.BYTES) + keyBytes;
    int next = Math.min(first + MAX_CHILDREN, children.size());
    ByteBuffer node = ByteBuffer.allocate(nodeBytes).order(ByteOrder.LITTLE_ENDIAN);
    node.put("TREE".getBytes(StandardCharsets.US_ASCII)).put(TREE_OF_CHUNKS).put((byte) level).putShort((short) (next - first));
    node.putLong(first == 0 ? Constants.UNDEFINED_ADDRESS : address - nodeBytes);
    node.putLong(next == children.size() ? Constants.UNDEFINED_ADDRESS : address + nodeBytes);
    for (Child child : children.subList(first, next)) {
      putKey(node, child).putLong(child.address);
    }
    return putKey(node, next == children.size() ? end : children.get(next)).clear();
  }

  /** A key has the size of a chunk, the filters that were skipped, and its indices, with a last one for the bytes of an element. */
  private static ByteBuffer putKey(ByteBuffer node, Child child) {
    node.putInt(child.bytes).putInt(0);
    Arrays.stream(child.start).forEach(node::putLong);
    return node.putLong(0);
  }

  /** The messages for the header of the dataset. Until the index is written, they lack its address, but have their final length. */
  List<Message> messages() {
    FilterInfo shuffle = new FilterInfo(ByteShuffleFilter.ID, "shuffle", true, new int[] {elementBytes});
    FilterInfo deflate = new FilterInfo(DeflatePipelineFilter.ID, "deflate", true, DEFLATE_LEVEL);
    ByteBuffer layout = ByteBuffer.allocate(3 + Long.BYTES + (extents.length + 1) * Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);
    layout.put(LAYOUT_VERSION).put(CHUNKED).put((byte) (extents.length + 1)).putLong(rootAddress);
    Arrays.stream(extents).forEach(layout::putInt);
    return List.of(
        new EncodedMessage(ObjectMessages.FILL_VALUE, FILL_WITH_ZEROS), FilterPipelineMessage.create(List.of(shuffle, deflate)),
        new EncodedMessage(ObjectMessages.LAYOUT, layout.putInt(elementBytes).array()));
  }

  /** A message that jHDF cannot encode. Other packages cannot extend {@link Message} itself. */
  private static final class EncodedMessage extends DataLayoutMessage {
    private final int type;
    private final byte[] content;

    EncodedMessage(int type, byte[] content) {
      super(BASIC_FLAGS);
      this.type = type;
      this.content = content;
    }

    @Override
    public int getMessageType() {
      return type;
    }

    @Override
    public DataLayout getDataLayout() {
      return DataLayout.CHUNKED;
    }

    @Override
    public ByteBuffer toBuffer() {
      return ByteBuffer.wrap(content);
    }
  }
}
