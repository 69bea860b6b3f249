package io.entrain.cluster.node;

import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import io.entrain.cluster.control.ApiServer;
import io.entrain.cluster.control.ApiServerSetup;
import io.entrain.cluster.control.ApiServerSetup.Limits;
import io.entrain.cluster.control.LocalNodeStatus;
import io.entrain.cluster.protocol.MemberName;
import io.entrain.cluster.security.AccessList;
import io.entrain.cluster.security.AccessToken;
import io.entrain.cluster.security.ConfinedRoots;
import io.entrain.cluster.security.HostCheck;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Starts the API server of a node: HTTPS if there are certificates, else HTTP. */
public final class ApiServerFactory {
  private ApiServerFactory() {}

  /** Starts the server; the stage completes with its address. */
  public static CompletionStage<InetSocketAddress> open(EntrainNode.ServerContext server) {
    NodeSettings settings = server.settings();
    ApiServerSetup setup =
        new ApiServerSetup(
            settings.address().bindHost(),
            settings.address().apiPort(),
            accessList(settings.access(), server.token()),
            HostCheck.ofNode("entrain.node.host", settings.address().host(), server.tls()),
            server.tls(),
            ConfinedRoots.of("root", List.of(settings.runs().root())),
            Limits.DEFAULT);
    return ApiServer.open(server.system(), server.scheduler(), localStatus(server), setup).thenApply(ApiServer::address);
  }

  private static AccessList accessList(NodeSettings.Access access, AccessToken token) {
    return access.people().map(file -> AccessList.in(file, token)).orElseGet(() -> AccessList.beside(access.token(), token));
  }

  private static LocalNodeStatus localStatus(EntrainNode.ServerContext server) {
    Cluster cluster = Cluster.get(server.system());
    return new LocalNodeStatus(
        MemberName.of(cluster.selfMember()), server.release(), () -> !cluster.isTerminated(),
        () -> cluster.selfMember().status().equals(MemberStatus.up()));
  }
}
