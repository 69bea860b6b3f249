package io.entrain.recordings.session.storage;

import io.entrain.files.DataFileException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Texts that are stored as numbers, with a list of what these mean: the categories of pandas, the enumerations of NWB, the flags of netCDF.
 *
 * @param meanings text of each code
 * @param texts array with the texts; empty if they are in an attribute
 */
record CodedTexts(Map<Double, String> meanings, String texts) {
  private static final String CODES = "/codes";
  private static final String CATEGORIES = "/categories";
  private static final String ELEMENTS = "_elements";

  /** Attributes that refer to the texts: those of NWB and of AnnData. */
  private static final List<String> REFERENCES = List.of("elements", "categories");

  /** The arrays with codes in a file. Renames those of pandas, which are two arrays in a group with the name of the column. */
  static Map<String, CodedTexts> in(Hdf5Arrays arrays) {
    Map<String, CodedTexts> found = new HashMap<>();
    for (String name : arrays.names()) {
      String group = name.endsWith(CODES) ? name.substring(0, name.length() - CODES.length()) : "";
      try {
        if (!group.isEmpty() && arrays.has(group + CATEGORIES)) {
          found.put(group, numbered(arrays.texts(group + CATEGORIES), group + CATEGORIES));
          arrays.places().put(group, arrays.place(name));
          arrays.places().remove(name);
        } else if (arrays.has(name)) {
          of(arrays, name).ifPresent(texts -> found.put(name, texts));
        }
      } catch (DataFileException _) {
        // then the codes are numbers
      }
    }
    return found;
  }

  private static Optional<CodedTexts> of(Hdf5Arrays arrays, String name) {
    Hdf5Arrays.Place place = arrays.place(name);
    if (place.file().numeric(place.path()).isEmpty()) {
      return Optional.empty();
    } else if (arrays.has(name + ELEMENTS)) {
      return Optional.of(numbered(arrays.texts(name + ELEMENTS), name + ELEMENTS));
    }
    for (String attribute : REFERENCES) {
      Optional<List<String>> texts = place.file().textsOfAttribute(place.path(), attribute);
      if (texts.isPresent()) {
        return Optional.of(numbered(texts.get().toArray(String[]::new), ""));
      }
    }
    return arrays.attribute(name, "flag_meanings")
        .map(meanings -> of(arrays.numbersAttribute(name, "flag_values"), meanings.strip().split("\\s+"), ""));
  }

  private static CodedTexts numbered(String[] texts, String source) {
    return of(IntStream.range(0, texts.length).asDoubleStream().toArray(), texts, source);
  }

  private static CodedTexts of(double[] codes, String[] texts, String source) {
    Map<Double, String> meanings = new HashMap<>();
    for (int i = 0; i < Math.min(codes.length, texts.length); i++) {
      meanings.put(codes[i], texts[i]);
    }
    return new CodedTexts(meanings, source);
  }

  /** The texts of codes; empty for a code without a text, such as -1. */
  String[] decode(double[] codes) {
    return Arrays.stream(codes).mapToObj(code -> meanings.getOrDefault(code, "")).toArray(String[]::new);
  }
}
