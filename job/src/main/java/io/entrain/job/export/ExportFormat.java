package io.entrain.job.export;

import io.entrain.config.ConfigException;
import io.entrain.config.EquationCellConfig;
import io.entrain.config.expression.ValueText;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Forms in which a trained network can be exported. */
public enum ExportFormat {
  /** Tables of nodes and edges, as the SONATA data format describes them. */
  SONATA("run-sonata.py", "simulation.py"),
  /** Arrays of NumPy, and a script for Brian2. */
  BRIAN2("run-brian2.py"),
  /** Arrays of NumPy, and a script that needs nothing but NumPy. */
  NPZ("run-npz.py", "simulation.py");

  static final String NO_EQUATIONS =
      "cell_model: a network whose cells are written as equations cannot be exported, only one of lif or glif1 to glif5";

  /** Cell models that are also {@code iaf_psc_exp_multisynapse} of NEST. */
  private static final Set<String> SONATA_CELLS = Set.of("lif", "glif1");

  private final List<String> scripts;

  ExportFormat(String... scripts) {
    this.scripts = List.of(scripts);
  }

  /** Resources with the scripts. The first one runs the network, and is called {@code run.py} beside the exported files. */
  List<String> scripts() {
    return scripts;
  }

  /**
   * Checks that networks with cells of this model can be exported.
   *
   * @throws ConfigException if they cannot
   */
  public void requireCells(String model) {
    if (model.equals(EquationCellConfig.NAME)) {
      throw new ConfigException(NO_EQUATIONS);
    }
    if (this == SONATA && !SONATA_CELLS.contains(model)) {
      throw new ConfigException(
          "cell_model = " + model
              + ": cannot be exported to sonata, which names a cell model of NEST; the GLIF cells of NEST have synaptic "
              + "currents of another shape. Choose brian2 or npz");
    }
  }

  /** Name of the folder in a data directory into which networks are exported by default. */
  public String folder() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Parses the name of a format, ignoring case. */
  public static ExportFormat parse(String name) {
    return ValueText.choice("format of the export", name, values());
  }
}
