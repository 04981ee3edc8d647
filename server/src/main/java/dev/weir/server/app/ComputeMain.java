package dev.weir.server.app;

import dev.weir.config.ServerSettings;
import dev.weir.contracts.config.PodEnvironment;
import dev.weir.contracts.error.WeirException;
import dev.weir.server.component.Lifecycle;
import dev.weir.server.component.PodProcess;
import dev.weir.server.component.TerminationMessage;
import dev.weir.server.tracing.TraceExport;
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.sql.DriverManager;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The entry point of the role {@code compute}. It runs without Quarkus: queries wait while a
 * suspended cluster resumes, and Quarkus would compete for the CPU only to serve probes and
 * metrics.
 */
final class ComputeMain {
  private static final Logger LOG = LoggerFactory.getLogger(ComputeMain.class);

  private ComputeMain() {}

  /** Runs the node until the process receives a stop signal, and returns the exit code. */
  static int run() {
    ConsoleLogging.start();
    // As Quarkus sets it for the other roles: Netty allocates chunks of 64 KiB instead of 4 MiB.
    System.setProperty("io.netty.allocator.maxOrder", "3");
    // Netty copies private keys into key stores that never leave memory. Deriving their encryption
    // keys with the default of 10,000 iterations would take a tenth of the startup time.
    System.setProperty("keystore.pkcs12.keyPbeIterationCount", "1");
    Thread.ofPlatform().daemon().name("early").start(ComputeMain::initializeLibraries);
    Lifecycle lifecycle = new Lifecycle();
    // Covers a failed startup, and a signal during startup.
    Runtime.getRuntime().addShutdownHook(new Thread(lifecycle::close, "shutdown"));
    try {
      start(lifecycle);
    } catch (IOException | RuntimeException | LinkageError e) {
      String hint = e instanceof WeirException known ? known.hint() : null;
      LOG.error("the compute node failed to start{}", hint == null ? "" : ": " + hint, e);
      TerminationMessage.OF_CONTAINER.record(e);
      return 1;
    }
    CompletableFuture<Integer> stop = new CompletableFuture<>();
    StopSignals.handle(stop::complete);
    try (lifecycle) {
      return stop.join();
    }
  }

  /** Initializes the slowest libraries, in the order in which startup and a query need them. */
  private static void initializeLibraries() {
    try {
      Class.forName("org.duckdb.DuckDBNative");
      var unused = DriverManager.getDrivers();
      Class.forName("io.netty.handler.ssl.JdkSslServerContext");
      Class.forName("org.apache.avro.file.CodecFactory");
    } catch (ClassNotFoundException | RuntimeException | LinkageError e) {
      // The component that needs the library hits the same failure and reports it with context.
      LOG.debug("cannot preload a library", e);
    }
  }

  private static void start(Lifecycle lifecycle) throws IOException {
    ServerSettings settings = ServerSettings.ofProcess();
    TraceExport.start(settings);
    AutoCloseable unusedTracing = lifecycle.add(TraceExport::stop);
    CollectorRegistry metrics = CollectorRegistry.defaultRegistry;
    // Closed after the node, so that probes and metrics are served while queries finish.
    Lifecycle http = lifecycle.add(new Lifecycle());
    PodProcess node = lifecycle.add(PodProcess.start(settings, metrics, ""));
    CredentialsResource credentials = new CredentialsResource(settings);
    ComputeProbes probes =
        http.add(ComputeProbes.start(httpAddress(), node::check, credentials::read, metrics));
    LOG.info(
        "compute node started: cluster={} port={}", settings.engine().cluster(), probes.port());
  }

  /** Reads the properties that the launcher sets for every role. */
  private static InetSocketAddress httpAddress() {
    return new InetSocketAddress(
        System.getProperty("quarkus.http.host", "127.0.0.1"),
        Integer.getInteger("quarkus.http.port", PodEnvironment.HTTP_PORT));
  }
}
