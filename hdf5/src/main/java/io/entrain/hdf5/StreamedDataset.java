package io.entrain.hdf5;

import io.jhdf.Constants;
import io.jhdf.ObjectHeader.ObjectHeaderV2;
import io.jhdf.WritableDatasetImpl;
import io.jhdf.object.datatype.DataType;
import io.jhdf.object.message.AttributeInfoMessage;
import io.jhdf.object.message.AttributeMessage;
import io.jhdf.object.message.DataLayoutMessage.ContiguousDataLayoutMessage;
import io.jhdf.object.message.DataSpace;
import io.jhdf.object.message.DataSpaceMessage;
import io.jhdf.object.message.DataTypeMessage;
import io.jhdf.object.message.FillValueMessage;
import io.jhdf.object.message.Message;
import io.jhdf.storage.HdfFileChannel;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * A contiguous dataset that is written directly from its arrays. jHDF's own dataset copies each innermost row, does not accept a flat array
 * with a shape, fails for empty arrays, and ignores partial writes on a nearly full disk.
 */
final class StreamedDataset extends WritableDatasetImpl {
  private final DataType type;
  private final DataSpace space;
  private final int blocks;
  private final IntFunction<Object> block;
  /** The elements, if they are strings of variable length. */
  private @Nullable List<String> texts;
  /** Where the header and the data are in the file, once they are written. */
  private long headerAddress;
  private long dataAddress;

  /** A dataset of strings of variable length. */
  static StreamedDataset ofTexts(String name, long[] shape, List<String> texts) {
    StreamedDataset dataset = new StreamedDataset(name, VariableLengthTexts.type(), shape, 0, _ -> new byte[0]);
    dataset.texts = texts;
    return dataset;
  }

  StreamedDataset(String name, DataType type, long[] shape, int blocks, IntFunction<Object> block) {
    super(new byte[1], name, null);
    this.type = type;
    this.space = Shapes.dataSpace(shape);
    this.blocks = blocks;
    this.block = block;
  }

  @Override
  public long write(HdfFileChannel file, long position) {
    headerAddress = position;
    dataAddress = position + header(position, Constants.UNDEFINED_ADDRESS, bytes()).limit();
    long end = dataAddress + bytes();
    if (bytes() > 0) {
      file.position(dataAddress);
      if (texts == null) {
        stream(file, bytes(), blocks, block);
      } else {
        ByteBuffer encoded = VariableLengthTexts.encode(texts, dataAddress);
        byte[] bytes = new byte[encoded.limit()];
        encoded.get(0, bytes);
        stream(file, bytes.length, 1, _ -> bytes);
        end = dataAddress + encoded.limit();
      }
    }
    writeHeader(file);
    return end;
  }

  /** Writes the header, also a second time: references to datasets that were written later then have their addresses. */
  void writeHeader(HdfFileChannel file) {
    file.write(header(headerAddress, bytes() == 0 ? Constants.UNDEFINED_ADDRESS : dataAddress, bytes()), headerAddress);
  }

  long headerAddress() {
    return headerAddress;
  }

  private long bytes() {
    return Math.multiplyExact(space.getTotalLength(), type.getSize());
  }

  private void stream(HdfFileChannel file, long size, int count, IntFunction<Object> arrays) {
    NumberSink sink = new NumberSink(file.getFileChannel(), size);
    for (int i = 0; i < count; i++) {
      sink.put(arrays.apply(i));
    }
    sink.flush();
    if (sink.written() != size) {
      throw new IllegalStateException("dataset " + getName() + " should have " + size + " bytes, but " + sink.written() + " were written");
    }
  }

  private ByteBuffer header(long position, long address, long size) {
    List<Message> messages = new ArrayList<>();
    messages.add(DataTypeMessage.create(type));
    messages.add(DataSpaceMessage.create(space));
    messages.add(FillValueMessage.NO_FILL);
    messages.add(ContiguousDataLayoutMessage.create(address, size));
    if (!getAttributes().isEmpty()) {
      messages.add(AttributeInfoMessage.create());
      getAttributes().forEach((name, attribute) -> messages.add(AttributeMessage.create(name, attribute)));
    }
    return new ObjectHeaderV2(position, messages).toBuffer();
  }
}
