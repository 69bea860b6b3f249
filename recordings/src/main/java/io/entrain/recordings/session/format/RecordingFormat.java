package io.entrain.recordings.session.format;

import io.entrain.attributes.TableFiles;
import io.entrain.config.ConfigException;
import io.entrain.files.DataFileException;
import io.entrain.files.IoFailures;
import io.entrain.files.SafeText;
import io.entrain.hdf5.FileContent.Dataset;
import io.entrain.hdf5.Shapes;
import io.entrain.recordings.session.Recording;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.SourceOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A format of recordings: a file or a folder that a program writes. */
public interface RecordingFormat {
  /** Name as shown to users. */
  String name();

  /** The same for a source of this format, which may have a more precise name. */
  default String nameOf(Path source) {
    return name();
  }

  /** Whether a file or folder seems to have this format. */
  boolean recognises(Path source) throws IOException;

  /**
   * Reads a recording.
   *
   * @throws DataFileException if a file is damaged or lacks something
   * @throws ConfigException if the options do not fit the files
   */
  Recording read(Path source, ReadingOptions options, ReadingLog log) throws IOException;

  /** All formats. If several recognise a source, the first is used; the most general ones are last. */
  private static List<RecordingFormat> all() {
    List<RecordingFormat> formats = new ArrayList<>(
        List.of(
            new NwbFormat(), new PhyFormat(), new AlfFormat(), new SpikeInterfaceFormat(), new Suite2pFormat(), new CaimanFormat(),
            new ConvertedFormat(), new ArrayFiles(), new CsvFormat()));
    formats.add(new SessionFolder(List.copyOf(formats)));
    return formats;
  }

  /**
   * The format of a file or folder.
   *
   * @throws DataFileException if it does not exist or no format recognises it
   */
  static RecordingFormat of(Path source) {
    try {
      if (!Files.exists(source)) {
        throw new DataFileException(source, "cannot be read", "no such file or directory");
      }
      for (RecordingFormat format : all()) {
        if (format.recognises(source)) {
          return format;
        }
      }
      refuseParts(source);
    } catch (IOException e) {
      throw IoFailures.reading(source, e);
    }
    refuseZarr(source);
    String known = all().stream().map(RecordingFormat::name).collect(Collectors.joining(", "));
    throw new DataFileException(source, "is not a recording of a known format", "known are: " + known);
  }

  /** Refuses the files of Klusters, and a folder with a file for each unit, with a remedy. */
  private static void refuseParts(Path source) throws IOException {
    List<String> names = Files.isDirectory(source) ? SessionFolder.fileNames(source) : List.of(String.valueOf(source.getFileName()));
    if (names.stream().anyMatch(name -> name.matches(".+\\.(res|clu)\\.\\d+"))) {
      throw new DataFileException(
          source, "is a sorting of Klusters (.res, .clu), and is not read",
          "make a table of each shank: (echo spike_time,unit; tail -n +2 NAME.clu.1 | paste -d, NAME.res.1 -) > shank1.csv; convert them "
              + "with --simultaneous and the --sampling-rate of NAME.xml. By convention, the clusters 0 and 1 are noise");
    }
    List<String> parts = names.stream().filter(name -> TableFiles.isTable(Path.of(name)) || name.endsWith(".npy")).toList();
    if (parts.size() > 1) {
      throw new DataFileException(
          source, "is not a recording of a known format",
          "if its " + parts.size() + " files have spike times, " + SessionFolder.allOf(source.resolve(parts.get(parts.size() / 2))));
    }
  }

  private static void refuseZarr(Path source) {
    if (Stream.of(".zgroup", "zarr.json").noneMatch(name -> Files.exists(source.resolve(name)))) {
      return;
    }
    String advice = "save it as HDF5, with the export of NWBZarrIO if it is NWB, or with to_netcdf of xarray";
    if (Files.exists(source.resolve("unit_ids")) || Files.exists(source.resolve("sorting/unit_ids"))) {
      advice = "save the sorting as a folder: python3 -c \"import sys, spikeinterface as si; s = si.load(sys.argv[1]); "
          + "getattr(s, 'sorting', s).save(folder=sys.argv[2])\" " + SafeText.shellWord(source) + " sorting";
    }
    throw new DataFileException(source, "is a Zarr store, and is not read", advice);
  }

  /** Whether a file is a table. It may have something else than a recording, such as trials. */
  static boolean isTable(Path source) {
    return Files.isRegularFile(source) && TableFiles.isTable(source);
  }

  /** Names and sizes of the arrays in a MATLAB or NumPy file; none if it is another file, or if they cannot be read. */
  static List<Dataset> arrays(Path source) {
    try {
      return !ArrayFiles.hasArrays(source) ? List.of() : ArrayFiles.read(source, new ReadingLog(), file -> {
        List<Dataset> arrays = new ArrayList<>();
        for (String name : file.names()) {
          arrays.add(new Dataset(name, Shapes.describe(file.shape(name)), file.unit(name).orElse("")));
        }
        return arrays;
      });
    } catch (IOException | DataFileException _) {
      return List.of();
    }
  }

  /** Reads a file or folder. Every failure that its content causes is a {@link DataFileException}. */
  default Recording open(Path source, ReadingOptions options, ReadingLog log) {
    try {
      Recording recording = read(source, options, log);
      if (!(this instanceof SessionReader)) {
        SourceOption.noteUnused(recording, options, log);
      }
      return recording;
    } catch (DataFileException | ConfigException e) {
      throw e;
    } catch (IOException e) {
      throw IoFailures.reading(source, e);
    } catch (StackOverflowError e) {
      throw new DataFileException(source, nameOf(source), "is damaged: it contains circular references", e);
    } catch (OutOfMemoryError e) {
      throw new DataFileException(source, nameOf(source), "needs more memory than is available", e);
    } catch (RuntimeException e) {
      throw new DataFileException(source, nameOf(source), "is damaged or has an unsupported form: " + IoFailures.rootCause(e), e);
    }
  }
}
