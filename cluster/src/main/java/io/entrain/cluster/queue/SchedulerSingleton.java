package io.entrain.cluster.queue;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import io.entrain.cluster.host.NodeManager;
import io.entrain.cluster.protocol.ControlProtocol;
import io.entrain.cluster.protocol.WireMessage;
import java.time.Duration;

/** Entry point of the scheduler for all nodes. Akka runs it as a cluster singleton, on the leading node. */
public final class SchedulerSingleton extends AbstractBehavior<WireMessage> {
  private final ActorRef<RunScheduler.Command> scheduler;

  private SchedulerSingleton(ActorContext<WireMessage> context, SchedulerSettings settings) {
    super(context);
    SupervisorStrategy restart = SupervisorStrategy.restartWithBackoff(Duration.ofSeconds(1), Duration.ofSeconds(30), 0.1);
    scheduler =
        context.spawn(
            Behaviors.supervise(RunScheduler.create(settings)).onFailure(restart),
            "scheduler",
            DispatcherSelector.fromConfig(NodeManager.FILE_DISPATCHER));
    context.watch(scheduler);
    context.getLog().info("runs under {} are led by node {}", settings.root(), settings.node());
  }

  /** Accepts {@link ControlProtocol.Request} and {@link ControlProtocol.HandOver}. */
  public static Behavior<WireMessage> create(SchedulerSettings settings) {
    return Behaviors.setup(context -> new SchedulerSingleton(context, settings));
  }

  @Override
  public Receive<WireMessage> createReceive() {
    return newReceiveBuilder()
        .onMessage(ControlProtocol.Request.class, this::onRequest)
        .onMessage(ControlProtocol.HandOver.class, _ -> onHandOver())
        .onSignal(Terminated.class, _ -> Behaviors.stopped())
        .build();
  }

  private Behavior<WireMessage> onRequest(ControlProtocol.Request request) {
    scheduler.tell(new RunScheduler.FromClient(request));
    return this;
  }

  private Behavior<WireMessage> onHandOver() {
    scheduler.tell(RunScheduler.HandOver.HAND_OVER);
    return this;
  }
}
