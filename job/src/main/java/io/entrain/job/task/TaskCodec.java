package io.entrain.job.task;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.linalg.SparseMatrix;
import io.entrain.files.AtomicFile;
import io.entrain.files.IoFailures;
import io.entrain.fit.coupling.CouplingEstimate;
import io.entrain.fit.data.SessionEstimator;
import io.entrain.fit.network.SessionCouplingEstimator;
import io.entrain.fit.rates.SessionDenoiser;
import io.entrain.fit.variability.SessionVariabilityEstimator;
import io.entrain.input.RateTargets;
import io.entrain.input.RecordedCurrents;
import io.entrain.input.RicciardiTransfer;
import io.entrain.input.RicciardiTransfer.Parameters;
import io.entrain.input.SimulatedTransfer;
import io.entrain.input.TargetCurrents;
import io.entrain.input.TransferFunction;
import io.entrain.training.checkpoint.VisibilityTimeout;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Converts subtasks and their results to CBOR and back, with all bits. Only the release that has written these bytes reads them. */
final class TaskCodec {
  private static final ObjectMapper MAPPER = CBORMapper.builder()
      .addModule(new Jdk8Module())
      .addModule(converting(Path.class, String.class, Path::toString, Path::of, "paths"))
      .addModule(converting(BitSet.class, long[].class, BitSet::toLongArray, BitSet::valueOf, "sets"))
      .addModule(converting(SparseMatrix.class, Rows.class, Rows::of, Rows::toMatrix, "matrices"))
      .addModule(converting(TransferFunction.class, Transfer.class, Transfer::of, Transfer::toFunction, "transfers"))
      .addMixIn(Subtasks.class, Named.class).addMixIn(SessionEstimator.class, Named.class).addMixIn(CouplingEstimate.class, Named.class)
      .addMixIn(RealArray.class, Named.class).addMixIn(TargetCurrents.class, Named.class)
      .registerSubtypes(
          TrialTasks.class, EstimationTasks.class, CalibrationTasks.class, ComparisonTasks.class, ConnectivityTasks.class,
          SessionDenoiser.class, SessionCouplingEstimator.class, SessionVariabilityEstimator.class, CouplingEstimate.Determined.class,
          CouplingEstimate.NotDetermined.class, RealArray.Float32.class, RealArray.Float64.class, TargetTasks.class, RateTargets.class,
          RecordedCurrents.class)
      .disable(MapperFeature.AUTO_DETECT_IS_GETTERS)
      .build();

  private TaskCodec() {}

  /** Marks an interface whose implementations are told apart by their names. */
  @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
  private interface Named {}

  /** A transfer function: the parameters of the formula, or else the points of a simulation. */
  private record Transfer(@Nullable Parameters formula, double[] inputs, double[] ratesHz, double deadTimeMs) {
    static Transfer of(TransferFunction function) {
      return switch (function) {
        case RicciardiTransfer formula -> new Transfer(formula.parameters(), new double[0], new double[0], 0);
        case SimulatedTransfer curve -> new Transfer(null, curve.inputs(), curve.ratesHz(), curve.deadTimeMs());
      };
    }

    TransferFunction toFunction() {
      return formula == null ? new SimulatedTransfer(inputs, ratesHz, deadTimeMs) : formula.toTransfer();
    }
  }

  /** A sparse matrix without the columns of its dense rows, which are one array in memory. */
  private record Rows(int[][] columns, double[][] values) {
    static Rows of(SparseMatrix matrix) {
      int[][] columns = new int[matrix.size()][];
      Arrays.setAll(columns, row -> matrix.isDense(row) ? new int[0] : matrix.columns()[row]);
      return new Rows(columns, matrix.values());
    }

    SparseMatrix toMatrix() {
      int[][] restored = SparseMatrix.densePattern(columns.length);
      Arrays.setAll(restored, row -> values[row].length == columns.length ? restored[row] : columns[row]);
      return new SparseMatrix(restored, values);
    }
  }

  /** Stores the values of one type as those of another. */
  private static <T, S> SimpleModule converting(
      Class<T> type, Class<S> stored, Function<T, S> store, Function<S, T> restore, String name) {
    return new SimpleModule(name).addSerializer(type, new JsonSerializer<T>() {
      @Override
      public void serialize(T value, JsonGenerator output, SerializerProvider provider) throws IOException {
        provider.defaultSerializeValue(store.apply(value), output);
      }
    }).addDeserializer(type, new JsonDeserializer<T>() {
      @Override
      public T deserialize(JsonParser input, DeserializationContext context) throws IOException {
        return restore.apply(context.readValue(input, stored));
      }
    });
  }

  static byte[] encode(Object value) {
    try {
      return MAPPER.writeValueAsBytes(value);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(value.getClass() + ": cannot be passed to another process", e);
    }
  }

  /** The file appears at once or not at all. */
  static void write(Path file, Object value) {
    AtomicFile.write(file, channel -> AtomicFile.writeFully(channel, ByteBuffer.wrap(encode(value))));
  }

  /** Reads a file that another process has written, as soon as this one sees it. */
  static <T> T await(Path file, Class<T> type) {
    VisibilityTimeout.SHARED.waitUntil(() -> Files.exists(file));
    try {
      return decode(Files.readAllBytes(file), type);
    } catch (IOException e) {
      throw IoFailures.reading(file, e);
    }
  }

  /** Inverse of {@link #encode}. */
  static <T> T decode(byte[] bytes, Class<T> type) throws IOException {
    return MAPPER.readValue(bytes, type);
  }
}
