package io.entrain.training;

import io.entrain.checkpoint.VisibilityTimeout;
import io.entrain.config.ExperimentConfig;
import io.entrain.files.Directories;
import io.entrain.files.IoFailures;
import io.entrain.linalg.RealArray;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;
import io.entrain.simulation.NeuronPerturbation;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * A hidden folder of a data directory, through which shards get a batch of trials and return what they have recorded. Its files are
 * temporary, and are read only by the release that wrote them.
 */
final class TrialFolder {
  private static final String ORDER = "order";

  private final Path folder;

  /** {@code cut}: the condition on the synapses that are cut; empty: none. {@code tonicWeights}: those of the cut. */
  record Order(TrialBatch batch, String cut, double[] tonicWeights) {}

  @FunctionalInterface
  private interface Writing {
    void to(DataOutputStream out) throws IOException;
  }

  @FunctionalInterface
  private interface Reading<T> {
    T from(DataInputStream in) throws IOException;
  }

  TrialFolder(Path directory, String name) {
    folder = directory.resolve(RemoteTrials.FOLDER).resolve(name);
  }

  /** Creates a folder with an order. Its name is new, so that no shard of an interrupted batch writes into it. */
  static TrialFolder create(Path directory, Order order) {
    Directories.remove(directory.resolve(RemoteTrials.FOLDER));
    TrialFolder created = new TrialFolder(directory, UUID.randomUUID().toString());
    Directories.create(directory.resolve(RemoteTrials.FOLDER));
    Directories.create(created.folder);
    created.write(ORDER, out -> writeOrder(order, out));
    return created;
  }

  String name() {
    return String.valueOf(folder.getFileName());
  }

  void remove() {
    Directories.remove(Directories.of(folder));
  }

  private static void writeOrder(Order order, DataOutputStream out) throws IOException {
    TrialBatch batch = order.batch;
    out.writeUTF(order.cut);
    writeDoubles(out, order.tonicWeights);
    out.writeUTF(batch.stream());
    out.writeBoolean(batch.antithetic());
    writeLongs(out, batch.trials().stream().mapToLong(trial -> (long) trial.number() << Integer.SIZE | trial.task()).toArray());
    NeuronPerturbation change = batch.perturbation();
    out.writeBoolean(change != null);
    if (change != null) {
      out.writeInt(change.first());
      out.writeInt(change.last());
      writeDoubles(out, change.drive());
      writeLongs(out, change.silenced().toLongArray());
      writeLongs(out, change.held().toLongArray());
    }
    out.writeInt(batch.feedForwardRates().size());
    for (NeuronTable table : batch.feedForwardRates()) {
      for (RealArray row : table.rows()) {
        writeDoubles(out, IntStream.range(0, row.length()).mapToDouble(row::get).toArray());
      }
    }
  }

  Order readOrder(ExperimentConfig config) {
    return read(ORDER, in -> {
      String cut = in.readUTF();
      double[] tonicWeights = readDoubles(in);
      String stream = in.readUTF();
      boolean antithetic = in.readBoolean();
      List<TrialBatch.Trial> trials =
          Arrays.stream(readLongs(in)).mapToObj(both -> new TrialBatch.Trial((int) (both >>> Integer.SIZE), (int) both)).toList();
      NeuronPerturbation change = in.readBoolean()
          ? new NeuronPerturbation(
              in.readInt(), in.readInt(), readDoubles(in), BitSet.valueOf(readLongs(in)), BitSet.valueOf(readLongs(in)))
          : null;
      NeuronRange feedForward = new NeuronRange(0, config.population().feedForward());
      List<NeuronTable> rates = new ArrayList<>();
      for (int tables = in.readInt(); tables > 0; tables--) {
        RealArray[] rows = new RealArray[config.time().feedForwardRows()];
        for (int row = 0; row < rows.length; row++) {
          rows[row] = RealArray.copyOf(config.numerics().state(), readDoubles(in), feedForward.size());
        }
        rates.add(new NeuronTable(feedForward, rows));
      }
      return new Order(new TrialBatch(stream, antithetic, trials, change, rates), cut, tonicWeights);
    });
  }

  /** Writes what the partitions of the shard that begins with neuron {@code shard} have recorded in a trial. */
  void writeParts(int trial, int shard, Collection<RecordedTrial.Part> parts) {
    write(trial + "-" + shard, out -> {
      out.writeInt(parts.size());
      for (RecordedTrial.Part part : parts) {
        out.writeInt(part.firstNeuron());
        writeLongs(out, part.spikes());
        writeLongs(out, part.samples());
        for (double[] row : part.averages()) {
          writeDoubles(out, row);
        }
      }
    });
  }

  /** Reads what a shard has recorded in a trial, and deletes its file. */
  List<RecordedTrial.Part> takeParts(int trial, int shard) {
    List<RecordedTrial.Part> taken = read(trial + "-" + shard, in -> {
      List<RecordedTrial.Part> parts = new ArrayList<>();
      for (int count = in.readInt(); count > 0; count--) {
        int firstNeuron = in.readInt();
        long[] spikes = readLongs(in);
        long[] samples = readLongs(in);
        double[][] averages = new double[samples.length][];
        for (int row = 0; row < averages.length; row++) {
          averages[row] = readDoubles(in);
        }
        parts.add(new RecordedTrial.Part(firstNeuron, spikes, samples, averages));
      }
      return parts;
    });
    Directories.remove(folder.resolve(trial + "-" + shard));
    return taken;
  }

  /** A file is announced only after it is closed, so it need not be atomic. */
  private void write(String name, Writing content) {
    Path file = folder.resolve(name);
    try (DataOutputStream out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
      content.to(out);
    } catch (IOException e) {
      throw IoFailures.writing(file, e);
    }
  }

  private <T> T read(String name, Reading<T> content) {
    Path file = folder.resolve(name);
    VisibilityTimeout.SHARED.waitUntil(() -> Files.exists(file));
    try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
      return content.from(in);
    } catch (IOException e) {
      throw IoFailures.reading(file, e);
    }
  }

  private static void writeDoubles(DataOutputStream out, double[] values) throws IOException {
    writeLongs(out, Arrays.stream(values).mapToLong(Double::doubleToRawLongBits).toArray());
  }

  private static double[] readDoubles(DataInputStream in) throws IOException {
    return Arrays.stream(readLongs(in)).mapToDouble(Double::longBitsToDouble).toArray();
  }

  private static void writeLongs(DataOutputStream out, long[] values) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(Math.multiplyExact(values.length, Long.BYTES));
    bytes.asLongBuffer().put(values);
    out.writeInt(values.length);
    out.write(bytes.array());
  }

  private static long[] readLongs(DataInputStream in) throws IOException {
    long[] values = new long[in.readInt()];
    byte[] bytes = new byte[Math.multiplyExact(values.length, Long.BYTES)];
    in.readFully(bytes);
    ByteBuffer.wrap(bytes).asLongBuffer().get(values);
    return values;
  }
}
