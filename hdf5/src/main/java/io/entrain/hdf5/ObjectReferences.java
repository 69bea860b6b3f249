package io.entrain.hdf5;

import io.entrain.files.DataFileException;
import io.jhdf.object.message.AttributeMessage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** Follows the references that a dataset consists of. */
record ObjectReferences(Hdf5File file, ObjectFinder objects) {
  /** See {@link Hdf5File#references}. */
  List<Hdf5File.Referenced> datasets(String name) throws IOException {
    ByteBuffer addresses = file.allBytes(name, file.header(name));
    List<Hdf5File.Referenced> found = new ArrayList<>();
    while (addresses.hasRemaining()) {
      long address = addresses.getLong();
      DatasetHeader header = DatasetHeader.read(file.storage(), address);
      String element = name + ", element " + (found.size() + 1);
      NumberFormat format =
          header.format().orElseThrow(() -> new DataFileException(file.path(), "dataset " + element, "must contain numbers"));
      ObjectAttributes attributes = ObjectAttributes.of(file.storage(), address);
      String matlabClass = attributes.value("MATLAB_class").map(type -> file.strings("attribute MATLAB_class", type).getFirst()).orElse("");
      boolean empty = attributes.names().contains("MATLAB_empty");
      found.add(new Hdf5File.Referenced(new NumericDataset(file, element, header, format), matlabClass, empty));
    }
    return found;
  }

  /** See {@link Hdf5File#attributesOfReferenced}. */
  List<String> texts(String name, String attribute) throws IOException {
    ByteBuffer addresses = file.allBytes(name, file.header(name));
    List<String> texts = new ArrayList<>();
    while (addresses.hasRemaining()) {
      texts.add(described(addresses.getLong(), attribute));
    }
    return texts;
  }

  private String described(long address, String attribute) throws IOException {
    AttributeMessage found = ObjectAttributes.of(file.storage(), address).stored(attribute).orElse(null);
    if (found != null) {
      String[] texts = TextElements.are(found.getDataType())
          ? new TextElements(file.storage()).read(found.getDataType(), found.getDataBuffer().rewind().order(ByteOrder.LITTLE_ENDIAN))
          : new String[0];
      return texts.length > 0 ? texts[0] : "";
    }
    OptionalLong dataset = objects.in(address, attribute);
    List<String> texts = dataset.isEmpty() ? List.of() : file.texts(attribute, DatasetHeader.read(file.storage(), dataset.getAsLong()));
    return texts.isEmpty() ? "" : texts.getFirst();
  }
}
