package io.entrain.cluster.node;

import akka.cluster.ConfigValidation;
import akka.cluster.Invalid;
import akka.cluster.JoinConfigCompatChecker;
import com.typesafe.config.Config;
import io.entrain.cluster.placement.RefusedNodes;
import io.entrain.files.SafeText;
import java.util.List;
import java.util.stream.Stream;
import scala.collection.immutable.Seq;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Refuses nodes with another token, protocol or split-brain strategy, before they become members. The log names the keys that differ.
 * Created by Akka by class name.
 */
public final class JoinCheck extends JoinConfigCompatChecker {
  /** A value derived from the token, which reveals nothing about it. */
  static final String TOKEN = "entrain.cluster.token-check";

  private static final String OTHER_TOKEN =
      "has another token than the cluster: copy the token file of another node to its host (by default ~/.entrain/token) and start it"
          + " again";

  private static final List<String> SETTINGS =
      List.of(
          "entrain.cluster.protocol",
          "akka.cluster.downing-provider-class",
          "akka.cluster.split-brain-resolver.active-strategy",
          "akka.cluster.split-brain-resolver.stable-after",
          "akka.cluster.split-brain-resolver.static-quorum.quorum-size");

  private static Seq<String> scala(List<String> texts) {
    return CollectionConverters.asScala(texts).toSeq();
  }

  @Override
  public Seq<String> requiredKeys() {
    return scala(Stream.concat(SETTINGS.stream(), Stream.of(TOKEN, RefusedNodes.MEMBER)).toList());
  }

  /** {@code toCheck}: what the other node has sent. Its other keys are known only if it has the same protocol. */
  @Override
  public ConfigValidation check(Config toCheck, Config actualConfig) {
    ConfigValidation settings = JoinConfigCompatChecker.fullMatch(scala(SETTINGS), toCheck, actualConfig);
    if (!(settings instanceof Invalid) && !toCheck.getString(TOKEN).equals(actualConfig.getString(TOKEN))) {
      String member = SafeText.ascii(toCheck.getString(RefusedNodes.MEMBER));
      String address = member.substring(member.lastIndexOf(' ') + 1);
      String message = member + " " + OTHER_TOKEN;
      RefusedNodes.by(actualConfig.getString(RefusedNodes.MEMBER)).add(address, message, System.nanoTime());
      return new Invalid(scala(List.of(message)));
    }
    return settings;
  }
}
