package io.entrain.hdf5;

import io.entrain.files.DataFileException;
import io.entrain.files.SafeText;
import io.jhdf.object.datatype.BitField;
import io.jhdf.object.datatype.DataType;
import io.jhdf.object.datatype.Reference;
import io.jhdf.object.datatype.VariableLength;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A value in a JLD2 file of Julia: a number, a text, a struct, or an array of these. References are followed, and data is read on demand.
 * Every failure is a {@link DataFileException}.
 *
 * <p>JLD2 stores a struct as a compound with a committed datatype. The attribute {@code julia_type} of this datatype is a struct with the
 * name and the parameters of the type in Julia. The attribute {@code field_types} refers to the committed datatypes of the fields in
 * {@code field_names}, which include those without data. JLD2 before 0.5 writes {@code field_datatypes} instead, for stored fields only.
 */
public final class JuliaValue {
  private static final String JULIA_TYPE = "julia_type";
  private static final String PARAMETERS = "parameters";
  /** The only field of a number with a unit. */
  private static final String QUANTITY = "val";

  private final Hdf5File file;
  private final String name;
  private final JuliaLayout type;
  /** Address of the committed datatype; 0 if there is none. */
  private final long committed;
  /** Null if the value is a part of a dataset or of an attribute. */
  private final @Nullable DatasetHeader dataset;
  private @Nullable ByteBuffer bytes;

  private JuliaValue(Hdf5File file, String name, JuliaLayout type, long committed, @Nullable DatasetHeader dataset) {
    this.file = file;
    this.name = name;
    this.type = type;
    this.committed = committed;
    this.dataset = dataset;
  }

  /** The value of a dataset. */
  public static JuliaValue of(Hdf5File file, String name) {
    return LibraryCall.read(file.path(), "dataset " + name, () -> of(file, name, file.header(name)));
  }

  private static JuliaValue of(Hdf5File file, String name, DatasetHeader header) throws IOException {
    return new JuliaValue(
        file, name, JuliaLayout.read(header.messages().require(ObjectMessages.DATATYPE)),
        header.messages().sharedFrom(ObjectMessages.DATATYPE), header);
  }

  /** Size of each dimension in the order of HDF5, which is the reverse of Julia's; empty unless it is an array. */
  public long[] shape() {
    return dataset == null ? new long[0] : dataset.shape().clone();
  }

  /** Whether it is a number or an array of numbers, with or without a unit. */
  public boolean isNumeric() {
    return format().isPresent();
  }

  public boolean isBoolean() {
    return type.plain() instanceof BitField;
  }

  /** Whether it is a string or a symbol. */
  public boolean isText() {
    return shape().length == 0 && type.plain() != null && TextElements.are(type.plain());
  }

  /** The names of the fields; empty unless it is a struct or a tuple. Fields without data, such as {@code nothing}, are not stored. */
  public List<String> fields() {
    return shape().length == 0 ? type.members().stream().map(JuliaLayout.Member::name).toList() : List.of();
  }

  /** A field of a struct or a tuple. */
  public JuliaValue field(String field) {
    int index = fields().indexOf(field);
    if (index < 0) {
      throw refuse("must have a field " + field);
    }
    return read(() -> {
      JuliaLayout.Member member = type.members().get(index);
      return part(name + "." + field, member.layout(), committedOfField(index), bytes().slice(member.offset(), member.layout().bytes()));
    });
  }

  /** The address of the committed datatype of a field, by its index in {@link #fields}; 0 if there is none. */
  private long committedOfField(int index) throws IOException {
    if (committed == 0) {
      return 0;
    }
    ObjectMessages datatype = messages(committed);
    Optional<ObjectMessages.Attribute> types = datatype.attribute("field_types");
    if (types.isEmpty()) {
      return datatype.attribute("field_datatypes").map(stored -> stored.data().getLong(index * Long.BYTES)).orElse(0L);
    }
    String field = type.members().get(index).name();
    int declared = declaredFields(datatype).indexOf(field);
    if (declared < 0) {
      throw refuse("has a type that lacks the field " + SafeText.quoted(field));
    }
    return types.get().data().getLong(declared * Long.BYTES);
  }

  /** The names of all fields, also of those without data. */
  private List<String> declaredFields(ObjectMessages datatype) throws IOException {
    ObjectMessages.Attribute names = datatype.attribute("field_names").orElseThrow(() -> refuse("has an invalid type"));
    return List.of(new TextElements(file.storage()).read(DataType.readDataType(names.datatype()), names.data()));
  }

  /** Number of elements; 1 unless it is an array. */
  public int length() {
    return read(() -> Math.toIntExact(Arrays.stream(shape()).reduce(1, Math::multiplyExact)));
  }

  /** An element of an array, counted from 0. */
  public JuliaValue element(int index) {
    return read(() -> part(name + "[" + (index + 1) + "]", type, committed, bytes().slice(index * type.bytes(), type.bytes())));
  }

  public String text() {
    if (!isText()) {
      throw refuse("must be a text");
    }
    return read(() -> new TextElements(file.storage()).read(Objects.requireNonNull(type.plain()), bytes())[0]);
  }

  /** The numbers of an array as they are stored, in their {@link #unit}. */
  public NumericDataset numbers() {
    if (dataset == null) {
      throw refuse("must be an array");
    }
    return new NumericDataset(file, name, dataset, requireFormat());
  }

  /** A single number as it is stored, in its {@link #unit}. */
  public double number() {
    if (shape().length > 0) {
      throw refuse("must be a single number");
    }
    return read(() -> requireFormat().toDouble(MemorySegment.ofBuffer(bytes()), 0));
  }

  /** The name of the type that this value is, such as {@code Core.Float32}; empty if it is not a type. */
  public Optional<String> typeName() {
    return fields().equals(List.of("name", PARAMETERS)) ? Optional.of(field("name").text()) : Optional.empty();
  }

  /** The unit of a number or of an array of numbers. */
  public JuliaUnit unit() {
    JuliaUnit unit = JuliaUnit.NONE;
    if (isQuantity()) {
      JuliaValue factors = juliaType().parameter(2).parameter(0);
      for (String field : factors.fields()) {
        JuliaValue factor = factors.field(field);
        String base = factor.juliaType().parameter(0).text();
        double power = factor.field("power").field("num").number() / factor.field("power").field("den").number();
        unit = unit.times(base, factor.field("tens").number(), power)
            .orElseThrow(() -> refuse("has the unit " + SafeText.quoted(base) + ", which cannot be converted"));
      }
    }
    return unit;
  }

  /** Whether it is a number or an array of numbers with a unit. */
  public boolean isQuantity() {
    return type.members().size() == 1 && type.members().getFirst().name().equals(QUANTITY) && committed != 0
        && juliaType().typeName().filter(named -> named.endsWith("Quantity")).isPresent();
  }

  private Optional<NumberFormat> format() {
    return Optional.ofNullable((isQuantity() ? type.members().getFirst().layout() : type).plain()).flatMap(NumberFormat::of);
  }

  private NumberFormat requireFormat() {
    return format().orElseThrow(() -> refuse("must contain numbers"));
  }

  private JuliaValue juliaType() {
    return read(() -> at(name, committed));
  }

  /** A parameter of the type that this value is. */
  private JuliaValue parameter(int index) {
    JuliaValue parameters = field(PARAMETERS);
    if (!(parameters.type.plain() instanceof VariableLength)) {
      throw refuse("has an invalid type");
    }
    return read(() -> at(name, new TextElements(file.storage()).heapObject(parameters.bytes()).getLong(index * Long.BYTES)));
  }

  private JuliaValue part(String partName, JuliaLayout partType, long partCommitted, ByteBuffer data) throws IOException {
    if (partType.plain() instanceof Reference) {
      return at(partName, data.order(ByteOrder.LITTLE_ENDIAN).getLong(0));
    }
    JuliaValue part = new JuliaValue(file, partName, partType, partCommitted, null);
    part.bytes = data;
    return part;
  }

  /** The dataset at an address; for a committed datatype, the type in Julia. */
  private JuliaValue at(String partName, long address) throws IOException {
    if (address == 0) {
      throw new DataFileException(file.path(), "dataset " + partName, "is undefined");
    }
    ObjectMessages object = messages(address);
    if (object.has(ObjectMessages.DATASPACE)) {
      return of(file, partName, DatasetHeader.read(file.storage(), address));
    }
    ObjectMessages.Attribute described = object.attribute(JULIA_TYPE).orElseThrow(() -> refuse("has no type of Julia"));
    return part(partName, JuliaLayout.read(described.datatype()), 0, described.data());
  }

  private ObjectMessages messages(long address) throws IOException {
    return ObjectMessages.of(new MetadataReader(file.storage()), address);
  }

  private ByteBuffer bytes() throws IOException {
    if (bytes == null) {
      bytes = file.allBytes(name, Objects.requireNonNull(dataset));
    }
    return bytes.duplicate().order(ByteOrder.LITTLE_ENDIAN);
  }

  private <T> T read(LibraryCall.Reading<T> reading) {
    return LibraryCall.read(file.path(), "dataset " + name, reading);
  }

  /** An error that names the file and this value. */
  public DataFileException refuse(String rule) {
    return new DataFileException(file.path(), "dataset " + name + (shape().length == 0 ? "" : " (" + Shapes.describe(shape()) + ")"), rule);
  }
}
