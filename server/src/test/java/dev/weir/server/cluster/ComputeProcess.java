package dev.weir.server.cluster;

import dev.weir.config.ServerSettings;
import dev.weir.contracts.component.ComponentToken;
import dev.weir.contracts.config.StorageConfig;
import dev.weir.contracts.meta.v1.MetaServiceGrpc;
import dev.weir.engine.ComputeNode;
import dev.weir.server.tracing.TraceExport;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.config.ObjectStores;
import dev.weir.storage.iceberg.ObjectStoreFileIO;
import dev.weir.storage.s3.TestingS3Server;
import io.grpc.netty.NettyChannelBuilder;
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** Main class of a compute node that runs in its own process, so that tests can kill it. */
public final class ComputeProcess {
  private ComputeProcess() {}

  static Process start(
      String id, Path folder, StorageConfig.S3 bucket, int metaPort, Map<String, String> variables)
      throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--add-opens=java.base/java.nio=ALL-UNNAMED",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Djava.util.logging.manager=org.jboss.logmanager.LogManager",
                "-cp",
                System.getProperty("java.class.path"),
                ComputeProcess.class.getName(),
                id,
                folder.toString(),
                bucket.endpoint(),
                bucket.bucket(),
                bucket.prefix(),
                Integer.toString(metaPort))
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.environment().putAll(variables);
    builder.environment().putAll(TestingS3Server.ENVIRONMENT);
    return builder.start();
  }

  /**
   * Runs the node.
   *
   * @param arguments ID, directory, endpoint, bucket, prefix and meta port
   */
  public static void main(String[] arguments) throws Exception {
    StorageConfig.S3 bucket =
        StorageConfig.S3.of(
            arguments[2], "us-east-1", arguments[3], arguments[4], true, "env:TEST");
    TraceExport.start(ServerSettings.ofProcess());
    ObjectStore store = ObjectStores.open(StorageConfig.s3(bucket));
    ComputeNode node =
        ComputeNode.start(
            TestingCluster.config(Path.of(arguments[1])),
            TestingCluster.computeConfig(arguments[0])
                .withStandbyAfter(ServerSettings.ofProcess().config().standbyAfter().orElse(null)),
            new ComputeNode.Dependencies(
                store,
                new ObjectStoreFileIO(store),
                MetaServiceGrpc.newBlockingStub(
                    NettyChannelBuilder.forAddress("127.0.0.1", Integer.parseInt(arguments[5]))
                        .usePlaintext()
                        .build()),
                ComponentToken.of(TestingCluster.TOKEN),
                new CollectorRegistry()));
    Thread.currentThread().join();
    node.close();
  }
}
