package io.entrain.cli.cluster;

import io.entrain.cli.option.BaseCommand;
import io.entrain.cli.output.ExitCode;
import io.entrain.cluster.security.CertificateAuthority;
import io.entrain.cluster.security.KeyAlgorithm;
import io.entrain.cluster.security.NodeCertificate;
import io.entrain.cluster.security.NodeName;
import io.entrain.cluster.security.Validity;
import io.entrain.request.OptionConverters;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Creates the certificates of a cluster. */
@Command(
    name = "certs",
    description = {
      "Create TLS certificates for the nodes of a cluster.",
      "Nodes on several machines need them. They are signed by a certificate authority for this cluster only."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  entrain certs certs --node n1.lab.org --node n2.lab.org",
      "  entrain certs certs --node n1.lab.org,dns:n1,ip:10.0.0.5",
      "Copy each node's folder to that node, and start the node with --tls FOLDER. Clients need the file ca/ca.pem (option --ca). Keep "
          + "the folder ca secret: its key can add nodes to the cluster."
    })
public final class CertsCommand extends BaseCommand {
  @Parameters(paramLabel = "DIR", description = "Directory for the authority and the certificates; created if missing.")
  private Path directory;

  @Option(
      names = "--node",
      paramLabel = "NAME",
      required = true,
      description = "Host name or IP address of a node; further ones as NAME,dns:OTHER,ip:ADDRESS. Repeat it for each node.")
  private List<String> nodes;

  @Option(
      names = "--valid",
      paramLabel = "DAYS",
      converter = OptionConverters.Positive.class,
      defaultValue = "" + Validity.NODE_DAYS,
      description = "Validity of the certificates in days (default: ${DEFAULT-VALUE}).")
  private int days;

  @Option(names = "--rsa", description = "Create RSA keys (default: elliptic curve P-256).")
  private boolean rsa;

  @Option(names = "--replace", description = "Create new keys and certificates for nodes that have them already.")
  private boolean replace;

  @Override
  public Integer call() {
    List<NodeName> names = nodes.stream().map(NodeName::parse).toList();
    Validity validity = Validity.ofDays(days);
    CertificateAuthority authority =
        CertificateAuthority.openOrCreate(directory, rsa ? KeyAlgorithm.RSA_3072 : KeyAlgorithm.ECDSA_P256, Validity.AUTHORITY);
    PrintWriter out = out();
    out.println("authority: " + authority.pem());
    for (NodeName name : names) {
      NodeCertificate made = replace ? authority.reissue(name, validity) : authority.issue(name, validity);
      String outcome = switch (made.outcome()) {
        case MADE -> "created";
        case KEPT -> "exists already";
        case REPLACED -> "replaced";
      };
      out.printf("%s: %s, valid until %s, %s%n", name.name(), made.folder(), made.expires(), outcome);
    }
    return ExitCode.OK;
  }
}
