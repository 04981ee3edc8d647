package dev.weir.e2e.cluster.local;

import dev.weir.e2e.cluster.image.BaseImages;
import java.nio.file.Path;

/** Renders the configuration files of a node. Has no side effects. */
final class NodeFiles {
  /** containerd's root directory as seen from inside a node. */
  static final Path CONTAINERD_ROOT = Path.of("/var/lib/containerd");

  private NodeFiles() {}

  /**
   * Returns the containerd configuration, for version 1.6 (Debian 12) and later.
   *
   * @param root the directory for images and containers
   * @param node the node's directory, which contains the CNI configuration
   */
  static String containerd(Path root, Path node, NodeTools tools) {
    return """
        version = 2
        root = "%1$s"
        state = "/run/containerd"
        disabled_plugins = [
          "io.containerd.snapshotter.v1.aufs",
          "io.containerd.snapshotter.v1.btrfs",
          "io.containerd.snapshotter.v1.devmapper",
          "io.containerd.snapshotter.v1.zfs",
          "io.containerd.internal.v1.opt",
        ]

        [plugins."io.containerd.grpc.v1.cri"]
          sandbox_image = "%2$s"
          disable_apparmor = true
          # Lowering a process's OOM score requires a capability that a containerized host may lack.
          restrict_oom_score_adj = true

          [plugins."io.containerd.grpc.v1.cri".containerd]
            snapshotter = "overlayfs"
            default_runtime_name = "runc"

            [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
              runtime_type = "io.containerd.runc.v2"

              [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc.options]
                BinaryName = "%3$s"
                SystemdCgroup = false

          [plugins."io.containerd.grpc.v1.cri".cni]
            bin_dir = "%4$s"
            conf_dir = "%5$s"
        """
        .formatted(root, BaseImages.PAUSE, tools.runc(), tools.cniPlugins(), node.resolve("cni"));
  }

  /** Returns the CNI configuration: pod addresses and host port mappings. */
  static String cni(String podRange) {
    return """
        {
          "cniVersion": "0.4.0",
          "name": "pods",
          "plugins": [
            {
              "type": "bridge",
              "bridge": "cni0",
              "isGateway": true,
              "hairpinMode": true,
              "ipam": {
                "type": "host-local",
                "ranges": [[{"subnet": "%s"}]],
                "routes": [{"dst": "0.0.0.0/0"}]
              }
            },
            {"type": "portmap", "capabilities": {"portMappings": true}}
          ]
        }
        """
        .formatted(podRange);
  }

  /** Returns the kubelet configuration. */
  static String kubelet(ClusterLayout layout, String node) {
    Path folder = layout.nodeFolder(node);
    Path pki = layout.pki();
    return """
        apiVersion: kubelet.config.k8s.io/v1beta1
        kind: KubeletConfiguration
        address: %1$s
        healthzBindAddress: 127.0.0.1
        authentication:
          anonymous: {enabled: false}
          webhook: {enabled: true}
          x509: {clientCAFile: %2$s/ca.crt}
        authorization: {mode: Webhook}
        tlsCertFile: %2$s/%3$s.crt
        tlsPrivateKeyFile: %2$s/%3$s.key
        containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
        clusterDNS: [%4$s]
        clusterDomain: cluster.local
        resolvConf: %5$s/resolv.conf
        volumePluginDir: /var/lib/kubelet/volume-plugins
        cgroupDriver: cgroupfs
        cgroupRoot: /%6$s
        failCgroupV1: false
        failSwapOn: false
        oomScoreAdj: 0
        kubeAPIQPS: 200
        kubeAPIBurst: 400
        registryPullQPS: 0
        # Detect a lost node within seconds.
        nodeStatusUpdateFrequency: 2s
        nodeLeaseDurationSeconds: 8
        # Images cannot be pulled again, and the disk is shared with the host.
        imageGCHighThresholdPercent: 100
        imageGCLowThresholdPercent: 99
        evictionHard: {memory.available: 100Mi, nodefs.available: 1%%, imagefs.available: 1%%}
        """
        .formatted(
            ClusterLayout.addressOf(node),
            pki,
            node,
            ClusterLayout.DNS_ADDRESS,
            folder,
            layout.cgroupOf(node));
  }

  /** Returns the kube-proxy configuration. */
  static String proxy(ClusterLayout layout, String node) {
    return """
        apiVersion: kubeproxy.config.k8s.io/v1alpha1
        kind: KubeProxyConfiguration
        mode: nftables
        clusterCIDR: %s
        hostnameOverride: %s
        clientConnection: {kubeconfig: %s/proxy.kubeconfig}
        conntrack: {maxPerCore: 0}
        oomScoreAdj: 0
        metricsBindAddress: 127.0.0.1:10249
        healthzBindAddress: 127.0.0.1:10256
        """
        .formatted(ClusterLayout.POD_RANGE, node, layout.pki());
  }
}
