package io.entrain.gpu.layout;

/**
 * Numbers of the presynaptic neurons on a device: those of the network, then the feed-forward neurons, from the next multiple of 32 on. So
 * the bitmap of the spikes of a step has whole words for each of the two.
 */
public record PresynapticNeurons(int neurons, int feedForward) {
  /** The number of a neuron, or of feed-forward neuron c, which the engine calls {@code neurons + c}. */
  public int number(int neuron) {
    return neuron < neurons ? neuron : firstFeedForward() + neuron - neurons;
  }

  public int firstFeedForward() {
    return Math.ceilDiv(neurons, Blocks.WARP) * Blocks.WARP;
  }

  /** The neuron that the engine means by a number; for unused numbers, some neuron. */
  public int neuron(int number) {
    return number < firstFeedForward() ? Math.min(number, neurons - 1) : neurons + number - firstFeedForward();
  }

  /** How many numbers there are. */
  public int count() {
    return firstFeedForward() + feedForward;
  }

  /** Words of a bitmap with a bit for each number. */
  public int words() {
    return Math.ceilDiv(count(), Blocks.WARP);
  }

  /** The last words of such a bitmap, which belong to the feed-forward neurons. */
  public int feedForwardWords() {
    return Math.ceilDiv(feedForward, Blocks.WARP);
  }
}
