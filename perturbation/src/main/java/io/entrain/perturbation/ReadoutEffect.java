package io.entrain.perturbation;

import io.entrain.files.Json;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.training.readout.ReadoutTrials;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * What a perturbation did to the outputs and the choices. All pairs of trials count, also those with a population event.
 *
 * @param twins the trials of each route that applies
 * @param main the route whose change is the result
 * @param whyNoSpared a clause that says why a decoder whose units are perturbed has no route {@link Route#SPARED}
 * @param controls for each random set of neurons, the change of the {@link #headline}; empty for a decoder, whose units they include
 */
public record ReadoutEffect(
    Map<Route, Twins> twins, Route main, Optional<String> whyNoSpared, List<ReadoutChange> changes, double[] controls) {
  /** The name of the group in the file of a perturbation. */
  static final String GROUP = "readout";

  /** Which trials are compared, and by which readout. */
  public enum Route {
    /** The readout of the network, without and with the perturbation. */
    PERTURBED,
    /** The same readout in unperturbed trials, with and without the spikes that a silence would remove. */
    DELETED,
    /** A decoder that was fitted without the perturbed units, without and with the perturbation. */
    SPARED
  }

  /** The same trials without and with a change. */
  public record Twins(ReadoutTrials alone, ReadoutTrials changed) {}

  /** The unperturbed trials, with the readout of the network. */
  public ReadoutTrials alone() {
    return Objects.requireNonNull(twins.get(Route.PERTURBED)).alone();
  }

  /** The changes by one route, over all conditions. */
  public List<ReadoutChange> of(Route route) {
    return changes.stream().filter(change -> change.route() == route && change.quantity().task() == ReadoutChange.ALL).toList();
  }

  /** The change of a quantity by a route; empty if the route does not apply. */
  public Optional<ReadoutChange> of(Route route, ReadoutChange.Quantity quantity) {
    return changes.stream().filter(change -> change.route() == route && change.quantity().equals(quantity)).findFirst();
  }

  /** The change that answers the question: the largest one of the first measure that the main route has; empty without that route. */
  public Optional<ReadoutChange> headline() {
    return headline(of(main));
  }

  static Optional<ReadoutChange> headline(List<ReadoutChange> changes) {
    return changes.stream().min(
        Comparator.comparing((ReadoutChange change) -> change.quantity().measure()).thenComparing(ReadoutChange::status)
            .thenComparingDouble(change -> -Math.abs(change.change().mean())));
  }

  /** The rows of the table of the changes, whose columns have the names of {@link ReadoutChange.Row}. */
  public List<ReadoutChange.Row> rows() {
    return changes.stream().map(change -> change.row(Objects.requireNonNull(twins.get(change.route())).alone().readout(), main)).toList();
  }

  void addTo(Hdf5Writer writer) {
    writer.inGroup(GROUP, () -> {
      alone().addDescription(writer);
      alone().addOutputs(writer, "");
      twins.forEach((route, pair) -> {
        if (route == Route.SPARED) {
          pair.alone.addOutputs(writer, "spared_");
        }
        pair.changed.addOutputs(writer, route == Route.SPARED ? "spared_perturbed_" : route.name().toLowerCase(Locale.ROOT) + "_");
      });
      writer.text("changes", Json.of(Map.of("rows", rows())).toString()).doubles("controls", controls);
    });
  }
}
