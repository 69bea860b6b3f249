package io.entrain.recordings.synapse;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.expression.ValueText;
import io.entrain.network.EdgeList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The synapses of a file. Which neurons they connect, and whether their delay is possible, depends on the network. */
public final class SynapseList {
  /** The delay of all synapses. {@code advice}: how the user leaves it out. */
  record Delay(double ms, String advice) {
    /** Files may have it in single precision. */
    boolean is(double otherMs) {
      return Math.abs(ms - otherMs) <= 1e-6 * Math.abs(otherMs);
    }
  }

  private final SynapseSource source;
  private final EdgeList edges;
  private final List<String> names;
  private final Naming naming;
  private final boolean isMatrix;
  private final Optional<Delay> delay;
  private final List<String> notes;

  /** The ends of {@code edges} are positions in {@code names}. {@code notes}: what the user should know about the file. */
  SynapseList(
      SynapseSource source, EdgeList edges, List<String> names, Naming naming, boolean isMatrix, Optional<Delay> delay,
      List<String> notes) {
    this.source = source;
    this.edges = edges;
    this.names = names;
    this.naming = naming;
    this.isMatrix = isMatrix;
    this.delay = delay;
    this.notes = notes;
  }

  /** The synapses of a list that are the elements of a matrix, with its rows in {@code to}, counted from 1. */
  SynapseList asMatrix(int rows, int columns, boolean transposed) {
    EdgeList matrix = new EdgeList(
        edges.file(), transposed ? edges.to() : edges.from(), transposed ? edges.from() : edges.to(), edges.weights(), edges.lines(),
        EdgeList.Shape.of(rows, columns, transposed));
    return new SynapseList(source, matrix, names, Naming.NUMBER, true, delay, notes);
  }

  /**
   * Whether the signs show that the ends are exchanged: all inputs of each neuron have one sign, too often for chance, and most neurons
   * have outputs of both.
   */
  boolean seemsTransposed() {
    int[] inputs = signs(edges.to());
    int[] outputs = signs(edges.from());
    return count(inputs, 3) == 0 && 2 * count(outputs, 3) > names.size() - count(outputs, 0)
        && edges.size() >= 10 + names.size() - count(inputs, 0);
  }

  /** For each name at one end: 1 if it has positive weights, plus 2 if it has negative ones. */
  private int[] signs(int[] ends) {
    int[] signs = new int[names.size()];
    double[] weights = edges.weights();
    for (int edge = 0; weights != null && edge < ends.length; edge++) {
      signs[ends[edge]] |= weights[edge] > 0 ? 1 : weights[edge] < 0 ? 2 : 0;
    }
    return signs;
  }

  private static long count(int[] values, int value) {
    return Arrays.stream(values).filter(each -> each == value).count();
  }

  /** The synapses of a network that they define: it has neither ids nor a size yet. */
  public EdgeList numbered() {
    return among(AttributeTable.ofRows(0), 0, _ -> {});
  }

  /**
   * The synapses in a network.
   *
   * @param neurons what is known of its neurons
   * @param feedForward the number of its feed-forward neurons
   * @param delayMs its synaptic delay
   * @param noted receives what the user should know about the file
   * @throws io.entrain.config.ConfigException if the file names other neurons, or if it is open which ones it means
   * @throws io.entrain.files.DataFileException if it states another delay
   */
  public EdgeList in(AttributeTable neurons, int feedForward, double delayMs, Consumer<String> noted) {
    delay.filter(stated -> !stated.is(delayMs)).ifPresent(stated -> {
      String text = ValueText.plain(Double.parseDouble(Float.toString((float) stated.ms))) + " ms";
      throw source.refusal(
          "has the delay %s, but the network has synaptic_delay = %s ms".formatted(text, ValueText.plain(delayMs)),
          "initialise it with synaptic_delay = %s, or %s; a column of seconds is called delay_s".formatted(text, stated.advice));
    });
    Consumer<String> named = note -> noted.accept(source.file() + ": " + note);
    notes.forEach(named);
    return among(neurons, feedForward, named);
  }

  private EdgeList among(AttributeTable neurons, int feedForward, Consumer<String> noted) {
    return new NeuronLookup(source, edges, names, isMatrix, neurons, feedForward).resolve(naming, noted);
  }
}
