package io.entrain.fit.teacher;

import java.util.List;

/** Adam (Kingma and Ba, 2015), with a gradient that is clipped at a multiple of its usual length. */
final class Adam {
  private static final float FIRST_GAIN = 0.1f;
  private static final float SECOND_GAIN = 0.01f;
  private static final float EPSILON = 1e-9f;
  private static final double MAX_RELATIVE_LENGTH = 2;
  private static final double LENGTH_GAIN = 0.05;

  private final List<Layer> layers;
  private final List<float[]> firstMoments;
  private final List<float[]> secondMoments;
  private final float maxLearning;
  private double usualLength;

  /** What is left of the zeros with which the moments began. */
  private double firstBias = 1;
  private double secondBias = 1;

  /** {@code maxLearning}: the largest factor of the learning rate for any weight. */
  Adam(List<Layer> layers, float maxLearning) {
    this.maxLearning = maxLearning;
    this.layers = layers;
    firstMoments = layers.stream().map(layer -> new float[layer.parameters.length]).toList();
    secondMoments = layers.stream().map(layer -> new float[layer.parameters.length]).toList();
  }

  /** Changes the parameters by their gradient. If this is not finite, it changes nothing, and returns false. */
  boolean step(double learningRate) {
    double squares = 0;
    for (Layer layer : layers) {
      for (float value : layer.gradient) {
        squares += (double) value * value;
      }
    }
    if (!Double.isFinite(squares)) {
      return false;
    }
    double length = Math.sqrt(squares);
    double clipped = usualLength == 0 ? length : Math.min(length, MAX_RELATIVE_LENGTH * usualLength);
    usualLength += (usualLength == 0 ? 1 : LENGTH_GAIN) * (clipped - usualLength);
    firstBias *= 1 - FIRST_GAIN;
    secondBias *= 1 - SECOND_GAIN;
    float size = (float) (learningRate * Math.sqrt(1 - secondBias) / (1 - firstBias));
    float clip = (float) (length == 0 ? 1 : clipped / length);
    for (int i = 0; i < layers.size(); i++) {
      Layer layer = layers.get(i);
      update(i, 0, Teacher.UNITS * layer.receivers, clip, size * Math.min(maxLearning, layer.unitLearning));
      update(i, Teacher.UNITS * layer.receivers, layer.parameters.length, clip, size * maxLearning);
    }
    return true;
  }

  private void update(int layer, int from, int to, float clip, float size) {
    float[] parameters = layers.get(layer).parameters;
    float[] gradient = layers.get(layer).gradient;
    float[] first = firstMoments.get(layer);
    float[] second = secondMoments.get(layer);
    for (int i = from; i < to; i++) {
      float value = clip * gradient[i];
      first[i] += FIRST_GAIN * (value - first[i]);
      second[i] += SECOND_GAIN * (value * value - second[i]);
      parameters[i] -= size * first[i] / ((float) Math.sqrt(second[i]) + EPSILON);
    }
  }
}
