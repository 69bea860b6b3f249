package io.entrain.engine.linalg;

/** {@link RateNetworkKernel} in plain Java. */
final class ScalarRateNetworkKernel implements RateNetworkKernel {
  @Override
  public void addProduct(DenseRows a, int row, int from, int to, DenseRows b, DenseRows sums, int sumRow) {
    for (int trial = 0; trial < TRIALS; trial++) {
      addRows(a.values(), a.at(row + trial) + from, 1, b, from, to, sums.values(), sums.at(sumRow + trial));
    }
  }

  @Override
  public void addTransposedProduct(DenseRows a, int first, int end, int from, int to, DenseRows b, DenseRows sums) {
    for (int i = first; i < first + Math.ceilDiv(end - first, TRIALS) * TRIALS; i++) {
      addRows(a.values(), a.at(from) + i, a.stride(), b, from, to, sums.values(), sums.at(i));
    }
  }

  private static void addRows(float[] factors, int first, int step, DenseRows b, int from, int to, float[] sums, int at) {
    float[] values = b.values();
    for (int k = from; k < to; k++) {
      float factor = factors[first + (k - from) * step];
      int row = b.at(k);
      for (int column = 0; column < b.stride(); column++) {
        sums[at + column] = Math.fma(values[row + column], factor, sums[at + column]);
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
        place = place > 0 ? Math.min(place, roots.length - 2) : 0;
        int lower = (int) place;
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
