package io.entrain.hdf5;

import io.entrain.files.DataFileException;
import io.jhdf.object.datatype.CompoundDataType;
import io.jhdf.object.datatype.CompoundDataType.CompoundDataMember;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** A dataset in an open {@link Hdf5File} whose elements are records: a table with a field for each column. */
public final class RecordDataset {
  private final Hdf5File file;
  private final String name;
  private final DatasetHeader header;
  private final CompoundDataType type;

  RecordDataset(Hdf5File file, String name, DatasetHeader header, CompoundDataType type) {
    this.file = file;
    this.name = name;
    this.header = header;
    this.type = type;
  }

  public List<String> fields() {
    return type.getMembers().stream().map(CompoundDataMember::getName).toList();
  }

  /** Whether a field has numbers. Reads none of them. */
  public boolean isNumeric(String field) {
    return LibraryCall.read(file.path(), what(field), () -> NumberFormat.of(member(field).getDataType()).isPresent());
  }

  /** The numbers in a field of all records; empty if it has something else. */
  public Optional<double[]> numbers(String field) {
    return LibraryCall.read(file.path(), what(field), () -> {
      CompoundDataMember member = member(field);
      Optional<NumberFormat> format = NumberFormat.of(member.getDataType());
      if (format.isEmpty()) {
        return Optional.empty();
      }
      MemorySegment values = MemorySegment.ofBuffer(bytes(member));
      double[] numbers = new double[(int) (values.byteSize() / format.get().bytes())];
      Arrays.setAll(numbers, i -> format.get().toDouble(values, (long) i * format.get().bytes()));
      return Optional.of(numbers);
    });
  }

  /** The texts in a field of all records. */
  public List<String> texts(String field) {
    return LibraryCall.read(file.path(), what(field), () -> {
      CompoundDataMember member = member(field);
      if (!TextElements.are(member.getDataType())) {
        throw new DataFileException(file.path(), what(field), "must contain plain numbers or texts");
      }
      return List.of(new TextElements(file.storage()).read(member.getDataType(), bytes(member)));
    });
  }

  private String what(String field) {
    return "dataset " + name + ", field " + field;
  }

  private CompoundDataMember member(String field) {
    return type.getMembers().stream().filter(member -> member.getName().equals(field)).findFirst().orElseThrow();
  }

  /** The bytes of one field of all records, one after the other. */
  private ByteBuffer bytes(CompoundDataMember member) throws IOException {
    ByteBuffer all = file.allBytes(name, header);
    int size = member.getDataType().getSize();
    int records = all.remaining() / header.elementBytes();
    ByteBuffer values = ByteBuffer.allocate(Math.multiplyExact(records, size)).order(ByteOrder.LITTLE_ENDIAN);
    for (int i = 0; i < records; i++) {
      values.put(i * size, all, i * header.elementBytes() + member.getOffset(), size);
    }
    return values;
  }
}
