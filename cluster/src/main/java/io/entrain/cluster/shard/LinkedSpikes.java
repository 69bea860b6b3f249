package io.entrain.cluster.shard;

import io.entrain.cluster.link.LinkEpoch;
import io.entrain.cluster.link.LinkException;
import io.entrain.cluster.link.LinkMesh;
import io.entrain.cluster.link.SpikeBatch;
import io.entrain.engine.simulation.NetworkPartLostException;
import io.entrain.engine.simulation.RemoteSpikes;
import io.entrain.engine.synapse.SpikeList;
import io.entrain.network.NeuronRange;
import java.util.List;

/** Exchanges spikes with the other nodes over the links of an epoch, for the simulation. */
public final class LinkedSpikes implements RemoteSpikes {
  private final LinkMesh mesh;
  private final List<NeuronRange> ranges;
  private final SpikeBatch own;
  private SpikeBatch[] received = {};

  public LinkedSpikes(LinkMesh mesh) {
    this.mesh = mesh;
    LinkEpoch epoch = mesh.epoch();
    ranges = epoch.peers().stream().map(epoch::neuronsOf).toList();
    own = new SpikeBatch(epoch.neuronsOf(epoch.self()), epoch.delay());
  }

  @Override
  public List<NeuronRange> ranges() {
    return ranges;
  }

  @Override
  public void exchange(int trial, int first, int last, LocalSpikes local, Runnable meanwhile) {
    own.begin(trial, first, last);
    for (int step = first; step <= last; step++) {
      SpikeList fired = own.spikes(step);
      for (int index = 0; index < local.ranges(); index++) {
        SpikeList spikes = local.spikes(index, step);
        for (int i = 0; i < spikes.size(); i++) {
          fired.add(spikes.neuron(i));
        }
      }
    }
    try {
      received = mesh.exchange(own, meanwhile);
    } catch (LinkException e) {
      throw new NetworkPartLostException(e.getMessage(), e);
    }
  }

  @Override
  public SpikeList spikes(int index, int step) {
    return received[index].spikes(step);
  }
}
