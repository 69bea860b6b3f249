package io.entrain;

import io.entrain.perturbation.ReadoutChange;
import io.entrain.perturbation.ReadoutEffect;
import io.entrain.perturbation.ReadoutEffect.Route;
import java.util.List;
import java.util.Optional;

/** What a perturbation did to the outputs and choices, in the trials of all tasks. Trials with the same index are twins. */
public final class OutputEffect {
  private final ReadoutEffect effect;

  OutputEffect(ReadoutEffect effect) {
    this.effect = effect;
  }

  /** The change of each measure by each route, as the table {@code NAME-readout.csv} has them. */
  public List<ReadoutChange.Row> changes() {
    return effect.rows();
  }

  /** The trials without the perturbation. */
  public Outputs unperturbed() {
    return new Outputs(effect.alone());
  }

  /** The trials with it. */
  public Outputs perturbed() {
    return changed(Route.PERTURBED).orElseThrow();
  }

  /** The unperturbed trials if the readout merely loses the spikes of the silenced neurons; empty for other perturbations. */
  public Optional<Outputs> deleted() {
    return changed(Route.DELETED);
  }

  /** The unperturbed trials, read by a decoder that was fitted without the perturbed units; empty if there is none. */
  public Optional<Outputs> sparedUnperturbed() {
    return Optional.ofNullable(effect.twins().get(Route.SPARED)).map(twins -> new Outputs(twins.alone()));
  }

  /** The perturbed trials, read by that decoder. */
  public Optional<Outputs> sparedPerturbed() {
    return changed(Route.SPARED);
  }

  private Optional<Outputs> changed(Route route) {
    return Optional.ofNullable(effect.twins().get(route)).map(twins -> new Outputs(twins.changed()));
  }
}
