package io.entrain.recordings.session.storage;

import io.entrain.recordings.session.reading.AxisNames;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The named axes of a netCDF-4 file, as xarray writes it. Each is a dataset, which has the coordinates or is a mere placeholder. */
final class NetcdfDimensions {
  private static final String PLACEHOLDER = "This is a netCDF dimension but not a netCDF variable";

  private NetcdfDimensions() {}

  /**
   * Returns the names of the axes of each array. Removes the placeholders, and renames vectors along trials or units, such as {@code side}
   * to {@code trial/side}, so that their names say what they describe.
   */
  static Map<String, List<String>> in(Hdf5Arrays arrays) {
    Map<Double, String> axes = new HashMap<>();
    List<String> names = arrays.names().stream().filter(arrays::has).toList();
    names.stream().filter(name -> arrays.attribute(name, "CLASS").equals(Optional.of("DIMENSION_SCALE")))
        .forEach(name -> axes.put(arrays.numberAttribute(name, "_Netcdf4Dimid"), name));
    axes.remove(Double.NaN);
    Map<String, List<String>> dimensions = new HashMap<>();
    for (String name : axes.isEmpty() ? List.<String>of() : names) {
      List<String> own = Arrays.stream(arrays.numbersAttribute(name, "_Netcdf4Coordinates")).mapToObj(id -> axes.getOrDefault(id, ""))
          .map(axis -> axis.substring(axis.lastIndexOf('/') + 1)).toList();
      dimensions.put(name, own);
      boolean describes = own.size() == 1 && !axes.containsValue(name) && AxisNames.kind(own.getFirst()).matches("trial|unit");
      if (describes || arrays.attribute(name, "NAME").filter(text -> text.startsWith(PLACEHOLDER)).isPresent()) {
        Hdf5Arrays.Place place = arrays.place(name);
        arrays.places().remove(name);
        if (describes) {
          int last = name.lastIndexOf('/');
          arrays.places().put(name.substring(0, last) + "/" + AxisNames.kind(own.getFirst()) + name.substring(last), place);
        }
      }
    }
    return dimensions;
  }
}
