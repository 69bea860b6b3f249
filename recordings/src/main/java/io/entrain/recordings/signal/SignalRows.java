package io.entrain.recordings.signal;

import io.entrain.attributes.EqualValues;
import io.entrain.engine.linalg.Vectors;
import io.entrain.files.SafeText;
import io.entrain.recordings.SignalKind;
import io.entrain.recordings.session.Spelling;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.DoubleStream;

/**
 * What a source has of a signal, and what it says about it. Tables, arrays and columns of the trials are all read into this form.
 *
 * @param stated the kind, if the source states it
 * @param continuous what the signal is if it is continuous: a smooth series, or an angle if its unit says so
 * @param tracks that of each trial that is used
 * @param fromS the beginning of the window of each of these trials, on the clock of its track
 */
record SignalRows(
    List<String> channels, Form form, Optional<SignalKind> stated, SignalKind continuous, List<Track> tracks, double[] fromS) {
  /** What the values of the tracks are. */
  enum Form {
    /** 1, because the source has only times. */
    TIMES,
    /** 1 in the channel that the text of a row names. */
    LABELS,
    NUMBERS,
    /** Those of {@link Intervals} without numbers, and with them. */
    BOXES,
    SIZED_BOXES;

    boolean isBoxes() {
      return this == BOXES || this == SIZED_BOXES;
    }
  }

  /** Channels, and the values of all rows in each. */
  record Channels(List<String> names, List<double[]> values) {
    static Channels ofOnes(SignalSource source, int rows) {
      return new Channels(List.of(source.name()), List.of(Vectors.of(rows, _ -> 1)));
    }

    /** A channel for each text, with the sizes of its rows. */
    static Channels ofLabels(SignalSource source, List<String> labels, double[] sizes) {
      List<String> names = labels.stream().distinct().sorted().toList();
      requireFewChannels(source, names.size());
      for (String name : names) {
        if (names.stream().filter(other -> EqualValues.areEqual(name, other)).count() > 1) {
          throw source.refusal("spells the kind " + SafeText.quoted(name) + " in two ways; use one spelling, or clearly different names");
        }
      }
      return new Channels(
          names, names.stream().map(name -> Vectors.of(sizes.length, row -> labels.get(row).equals(name) ? sizes[row] : 0)).toList());
    }
  }

  /** The kind of continuous values whose unit is the last word of a text, as in {@code heading_deg}. */
  static SignalKind continuousIn(String unit) {
    List<String> words = Spelling.of(unit).words();
    return switch (words.isEmpty() ? "" : words.getLast()) {
      case "rad", "radian" -> SignalKind.RADIANS;
      case "deg", "degree" -> SignalKind.DEGREES;
      default -> SignalKind.SMOOTH;
    };
  }

  /** The kind that the names of all channels state; otherwise smooth. */
  static SignalKind continuousIn(List<String> channels) {
    List<SignalKind> kinds = channels.stream().map(SignalRows::continuousIn).distinct().toList();
    return kinds.size() == 1 ? kinds.getFirst() : SignalKind.SMOOTH;
  }

  static void requireFewChannels(SignalSource source, int channels) {
    if (channels > SignalReader.MAX_CHANNELS) {
      throw source.refusal(
          "makes %d channels, but all signals together can have %d. The first axis of an array must be the time or the trials; reduce many "
              .formatted(channels, SignalReader.MAX_CHANNELS) + "channels to their principal components");
    }
  }

  List<Track> distinctTracks() {
    return tracks.stream().distinct().toList();
  }

  /** The values of all channels. */
  DoubleStream values() {
    return distinctTracks().stream().flatMap(track -> track.channels().stream()).flatMapToDouble(Arrays::stream);
  }

  /** The values of a channel in each track. */
  List<double[]> channel(int channel) {
    return distinctTracks().stream().map(track -> track.channels().get(channel)).toList();
  }

  SignalRows with(List<String> otherChannels, Form otherForm, UnaryOperator<Track> change) {
    Map<Track, Track> changed = new HashMap<>();
    return new SignalRows(
        otherChannels, otherForm, stated, continuous, tracks.stream().map(track -> changed.computeIfAbsent(track, change)).toList(), fromS);
  }
}
