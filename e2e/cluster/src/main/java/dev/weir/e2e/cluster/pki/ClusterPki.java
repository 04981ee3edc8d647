package dev.weir.e2e.cluster.pki;

import java.nio.file.Path;
import java.security.KeyPair;
import java.util.List;

/**
 * Writes the certificates and kubeconfig files of a cluster to a directory. Subjects match the
 * names that Kubernetes' built-in roles expect.
 */
public final class ClusterPki {
  private final Path folder;
  private final String cluster;
  private final ClusterCa ca;

  /** Creates a new CA without writing any files. */
  public ClusterPki(Path folder, String cluster) {
    this.folder = folder;
    this.cluster = cluster;
    this.ca = new ClusterCa("weir-" + cluster);
  }

  /**
   * Writes the control plane's certificates, keys and kubeconfig files.
   *
   * @param server the API server URL for control plane components
   * @param addresses the IP addresses in the API server's certificate
   */
  public void writeControlPlane(String server, List<String> addresses) {
    ca.self().write(folder, "ca");
    ca.server(
            "CN=kube-apiserver",
            List.of(
                "localhost",
                "kubernetes",
                "kubernetes.default",
                "kubernetes.default.svc",
                "kubernetes.default.svc.cluster.local"),
            addresses)
        .write(folder, "apiserver");
    ca.client("O=system:masters,CN=kube-apiserver-kubelet").write(folder, "kubelet-client");
    ca.client("CN=front-proxy").write(folder, "front-proxy");
    KeyPair serviceAccounts = ClusterCa.newKeyPair();
    SecretFile.write(folder.resolve("sa.key"), Credential.pem(serviceAccounts.getPrivate()));
    SecretFile.write(folder.resolve("sa.pub"), Credential.pem(serviceAccounts.getPublic()));
    writeKubeconfig("controller-manager", server, "CN=system:kube-controller-manager");
    writeKubeconfig("scheduler", server, "CN=system:kube-scheduler");
    writeKubeconfig("proxy", server, "CN=system:kube-proxy");
  }

  /** Writes a node's {@code NODE.kubeconfig}, {@code NODE.crt} and {@code NODE.key}. */
  public void writeNode(String node, String address, String server) {
    ca.server("CN=" + node, List.of(node), List.of(address)).write(folder, node);
    writeKubeconfig(node, server, "O=system:nodes,CN=system:node:" + node);
  }

  /** Returns the administrator's kubeconfig, for use from the host. */
  public Kubeconfig administrator(String server) {
    return kubeconfig(server, "O=system:masters,CN=admin");
  }

  private void writeKubeconfig(String name, String server, String subject) {
    SecretFile.write(folder.resolve(name + ".kubeconfig"), kubeconfig(server, subject).yaml());
  }

  private Kubeconfig kubeconfig(String server, String subject) {
    return new Kubeconfig(cluster, server, ca.self().certificate(), ca.client(subject));
  }
}
