package io.entrain.recordings.synapse;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.TableReader.Row;
import io.entrain.files.SafeText;
import io.entrain.network.EdgeList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** Collects the synapses of a table with a row for each, whether its columns are those of a text or separate arrays. */
final class SynapseRows {
  private static final Pattern POSITIVE = Pattern.compile("(?i)\\+|e|exc|excitatory");
  private static final Pattern NEGATIVE = Pattern.compile("(?i)-|i|inh|inhibitory");

  private final SynapseSource source;
  private final ColumnRoles roles;
  private final boolean hasLines;
  private final int pre;
  private final int post;
  private final Optional<Integer> weight;
  private final Optional<Integer> sign;
  private final Optional<Integer> delay;

  private final NeuronNames names = new NeuronNames();
  private final IntStream.Builder from = IntStream.builder();
  private final IntStream.Builder to = IntStream.builder();
  private final IntStream.Builder lines = IntStream.builder();
  private final DoubleStream.Builder weights = DoubleStream.builder();
  private final DoubleSummaryStatistics delays = new DoubleSummaryStatistics();

  /** {@code roles}: with both ends. {@code hasLines}: whether the rows are lines, and not elements of arrays. */
  SynapseRows(SynapseSource source, ColumnRoles roles, boolean hasLines) {
    this.source = source;
    this.roles = roles;
    this.hasLines = hasLines;
    pre = roles.find(Role.FROM).orElseThrow();
    post = roles.find(Role.TO).orElseThrow();
    weight = roles.find(Role.WEIGHT);
    sign = roles.find(Role.SIGN);
    delay = roles.find(Role.DELAY);
    if (sign.isPresent() && weight.isEmpty()) {
      throw roles.refusal(
          Role.SIGN, "has signs, but no weights, and those of the parameters have the sign of their population", "add a column weight");
    }
  }

  void add(Row row) {
    from.add(names.code(row.text(pre)));
    to.add(names.code(row.text(post)));
    weight.ifPresent(column -> weights.add(signed(row, number(row, column, Role.WEIGHT))));
    delay.ifPresent(column -> delays.accept(number(row, column, Role.DELAY)));
    if (hasLines) {
      lines.add((int) Math.min(row.line(), Integer.MAX_VALUE));
    }
  }

  /** A stored NaN passes, so that it is refused with its place in a matrix. */
  private double number(Row row, int column, Role role) {
    double number = row.number(column);
    if (Double.isNaN(number) && row.values().get(column) instanceof String text) {
      throw source.refusal(place(row) + " has the " + role + " " + SafeText.quoted(text), "must be a number");
    }
    return number;
  }

  private double signed(Row row, double size) {
    if (sign.isEmpty()) {
      return size;
    }
    String text = row.text(sign.get());
    double number = row.number(sign.get());
    if (number == -1 || NEGATIVE.matcher(text).matches()) {
      return -Math.abs(size);
    } else if (number != 1 && !POSITIVE.matcher(text).matches()) {
      throw roles.refusal(Role.SIGN, place(row) + " has the sign " + SafeText.quoted(text), "write 1 or -1");
    } else if (size < 0) {
      throw roles.refusal(Role.SIGN, place(row) + " has a positive sign and the weight " + size, "correct one of them");
    }
    return size;
  }

  private String place(Row row) {
    return (hasLines ? "line " : "element ") + row.line();
  }

  /** The synapses of all rows. {@code notes}: what the user should know about the file. */
  SynapseList build(List<String> notes) {
    double[] weightsMs = weight.isPresent() ? weights.build().toArray() : null;
    EdgeList edges = new EdgeList(
        source.file().toString(), from.build().toArray(), to.build().toArray(), weightsMs, hasLines ? lines.build().toArray() : null);
    return new SynapseList(source, edges, names.names(), Naming.of(source, roles.ends()), false, commonDelay(), notes);
  }

  private Optional<SynapseList.Delay> commonDelay() {
    if (delays.getCount() == 0) {
      return Optional.empty();
    }
    double msPerUnit = roles.delayUnitMs();
    SynapseList.Delay longest = new SynapseList.Delay(delays.getMax() * msPerUnit, roles.adviceWithout(Role.DELAY));
    if (!longest.is(delays.getMin() * msPerUnit)) {
      throw roles.refusal(
          Role.DELAY,
          "has delays from %s to %s, but all synapses of a network have the same one (synaptic_delay)"
              .formatted(AttributeTable.cell(delays.getMin()), AttributeTable.cell(delays.getMax())),
          "give all rows one delay");
    }
    return Optional.of(longest);
  }
}
