package io.entrain.engine.linalg;

/** {@link RateNetworkKernel} in plain Java. */
final class ScalarRateNetworkKernel implements RateNetworkKernel {
  @Override
  public void addProduct(DenseRows a, int row, int from, int to, DenseRows b, DenseRows sums, int sumRow) {
    for (int trial = 0; trial < TRIALS; trial++) {
      for (int k = from; k < to; k++) {
        addRow(a.get(row + trial, k), b, k, sums, sumRow + trial);
      }
    }
  }

  @Override
  public void addTransposedProduct(DenseRows a, int first, int end, int from, int to, DenseRows b, DenseRows sums) {
    for (int i = first; i < Math.ceilDiv(end, TRIALS) * TRIALS; i++) {
      for (int k = from; k < to; k++) {
        addRow(a.get(k, i), b, k, sums, i);
      }
    }
  }

  private static void addRow(float factor, DenseRows b, int row, DenseRows sums, int sumRow) {
    float[] values = b.values();
    float[] target = sums.values();
    for (int panel = 0; panel < b.columns(); panel += DenseRows.PANEL) {
      int from = b.at(row, panel);
      int at = sums.at(sumRow, panel);
      for (int i = 0, count = Math.min(DenseRows.PANEL, b.columns() - panel); i < count; i++) {
        target[at + i] = Math.fma(values[from + i], factor, target[at + i]);
      }
    }
  }

  @Override
  public void advance(Units units, int normal, DenseRows currents, DenseRows states, DenseRows slopes, int row, DenseRows rateSums) {
    float[] roots = units.roots();
    float gained = 1 - units.kept();
    for (int trial = 0; trial < TRIALS; trial++) {
      for (int unit = 0; unit < UNITS; unit++) {
        float place = Math.fma(currents.get(trial, unit), units.scale(), units.shift());
        place = place > 1 ? Math.min(place, roots.length - 2) : 1;
        int lower = (int) ((place - 0.5f + ROUNDER) - ROUNDER);
        float rise = roots[lower + 1] - roots[lower];
        float root = Math.fma(place - lower, rise, roots[lower]);
        float noisy = Math.fma(units.normals()[normal + trial * UNITS + unit], units.noise(), root);
        float rate = root * noisy;
        states.set(row + TRIALS + trial, unit, Math.fma(states.get(row + trial, unit), units.kept(), rate * gained));
        slopes.set(row + trial, unit, (root + noisy) * rise * (gained * units.scale()));
        rateSums.set(trial, unit, rateSums.get(trial, unit) + rate);
        currents.set(trial, unit, 0);
      }
    }
  }

  @Override
  public void retreat(float kept, DenseRows errors, DenseRows pressure, DenseRows slopes, int row) {
    for (int trial = 0; trial < TRIALS; trial++) {
      for (int unit = 0; unit < UNITS; unit++) {
        float error = errors.get(trial, unit);
        slopes.set(row + trial, unit, (error + pressure.get(0, unit)) * slopes.get(row + trial, unit));
        errors.set(trial, unit, error * kept);
      }
    }
  }
}
