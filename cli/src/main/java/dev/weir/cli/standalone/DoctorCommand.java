package dev.weir.cli.standalone;

import dev.weir.cli.option.DataDirectoryOption;
import dev.weir.cli.output.CommandSuggestions;
import dev.weir.cli.output.ProgressFormatter;
import dev.weir.client.RestClient;
import dev.weir.config.ServerSettings;
import dev.weir.config.ServerVariables;
import dev.weir.contracts.config.PodEnvironment;
import dev.weir.contracts.config.StorageConfig;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.schedule.TimeZoneData;
import dev.weir.datadir.DataDirectory;
import dev.weir.datadir.ProcessRecord;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.OutageWait;
import dev.weir.storage.StorageFailures;
import dev.weir.storage.StoreCapability;
import dev.weir.storage.config.ObjectStores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code weir doctor}. */
@Command(
    name = "doctor",
    description = "Check Weir's prerequisites on this machine and suggest fixes.")
public final class DoctorCommand implements Callable<Integer> {
  private static final long DISK_BYTES_MIN = 2_000_000_000L;
  private static final int PORT_MAX = 65_535;
  private static final long MEMORY_BYTES_MIN = 2_000_000_000L;

  @Mixin DataDirectoryOption target;
  @Spec CommandSpec spec;

  @Option(
      names = "--port",
      paramLabel = "<port>",
      defaultValue = "${WEIR_PORT:-7400}",
      description = "HTTP port to check.")
  String portText;

  private boolean healthy = true;

  @Override
  public Integer call() throws IOException {
    DataDirectory folder = target.folder();
    Optional<ProcessRecord> running = ProcessRecord.read(folder);
    report(
        "JDK",
        Runtime.version().feature() >= 25,
        "version " + Runtime.version(),
        "Install JDK 25.");
    report(
        "app",
        Files.exists(Path.of(System.getProperty("weir.app"), "quarkus-run.jar")),
        "built",
        "Run ./weir up.");
    checkTimeZones();
    checkSettings(folder).ifPresent(settings -> checkBucket(folder, settings));
    checkFolder(folder, running);
    long free = Files.getFileStore(nearestExisting(folder.root())).getUsableSpace();
    report(
        "disk",
        free >= DISK_BYTES_MIN,
        ProgressFormatter.bytes(free) + " free",
        "Free some space on the data directory's disk, or use --data on another disk.");
    long memory = memoryBytes();
    report(
        "memory",
        memory >= MEMORY_BYTES_MIN,
        ProgressFormatter.bytes(memory),
        "Run Weir on a machine with at least 2 GB of memory.");
    if (running.isPresent()) {
      ProcessRecord process = running.get();
      boolean ready = RestClient.probe(process.url() + "/health/ready") == 200;
      report(
          "server",
          ready,
          "process " + process.pid() + " at " + process.url(),
          "See " + folder.logs().resolve("weir.log"));
    } else {
      checkPorts();
    }
    return healthy ? 0 : 1;
  }

  private static void checkTimeZones() {
    String runtime = TimeZoneData.runtimeRelease();
    String bundled = TimeZoneData.bundledRelease();
    if (runtime.compareTo(bundled) <= 0) {
      System.out.printf(
          "✓ %-12s %s in schedules and SQL (the JDK has %s)%n", "time zones", bundled, runtime);
    } else {
      System.out.printf(
          "! %-12s %s in schedules, from the JDK, but %s in SQL; upgrade Weir if your zone has"
              + " changed since %3$s%n",
          "time zones", runtime, bundled);
    }
  }

  private Optional<ServerSettings> checkSettings(DataDirectory folder) {
    Map<String, String> variables = new HashMap<>(System.getenv());
    variables.put(PodEnvironment.DATA, folder.root().toString());
    Optional<ServerSettings> settings = Optional.empty();
    try {
      settings = Optional.of(ServerSettings.of(variables));
      report("settings", true, "valid", "");
    } catch (WeirException e) {
      report("settings", false, e.getMessage(), "Correct or unset these variables.");
    }
    ServerVariables.warnings(variables.keySet())
        .forEach(warning -> System.out.printf("! %-12s %s%n", "settings", warning));
    ServerVariables.findAotWarning(variables)
        .ifPresent(warning -> System.out.printf("! %-12s %s%n", "settings", warning));
    return settings;
  }

  private void checkBucket(DataDirectory folder, ServerSettings settings) {
    String check = "bucket";
    try {
      Optional<StorageConfig> bucket = settings.bucket();
      if (bucket.isPresent()) {
        probe(check, bucket.get());
      } else if (Files.exists(folder.bucketFile())) {
        System.out.printf(
            "! %-12s not checked; set %s and the related variables as for the server%n",
            check, PodEnvironment.STORAGE_BUCKET);
      }
    } catch (IOException | WeirException e) {
      WeirException coded = StorageFailures.toWeirException("probing the bucket", e);
      report(check, false, coded.getMessage(), String.valueOf(coded.hint()));
    }
  }

  private void probe(String check, StorageConfig bucket) throws IOException {
    try (ObjectStore store = ObjectStores.open(bucket)) {
      List<String> problems =
          OutageWait.atMost(Duration.ZERO, store::probe).stream()
              .flatMap(capability -> capability.findProblem().stream())
              .toList();
      if (problems.isEmpty()) {
        report(check, true, store + " has conditional writes and multipart uploads", "");
      }
      problems.forEach(problem -> report(check, false, problem, StoreCapability.REMEDY));
    }
  }

  private void checkFolder(DataDirectory folder, Optional<ProcessRecord> running) {
    try {
      if (Files.exists(folder.root())) {
        folder.prepare();
      }
      boolean writable = Files.isWritable(nearestExisting(folder.root()));
      String state = running.isPresent() ? ", in use by process " + running.get().pid() : "";
      report(
          "data folder",
          writable,
          folder.root() + state,
          "Grant yourself write permission on the data directory, or choose another "
              + "directory with --data.");
    } catch (WeirException e) {
      report("data folder", false, e.getMessage(), String.valueOf(e.hint()));
    }
  }

  private void checkPorts() {
    try {
      int port = UpCommand.parsePort(portText);
      checkPort(port, "web, REST, Iceberg REST");
      checkPort(port + 10, "Flight SQL");
      checkPort(port + 32, "the PostgreSQL protocol");
    } catch (WeirException e) {
      report("port", false, e.getMessage(), String.valueOf(e.hint()));
    }
  }

  private void checkPort(int number, String purpose) {
    report(
        "port " + number,
        number <= PORT_MAX && LoopbackPorts.isFree(number),
        "for " + purpose,
        (number <= PORT_MAX ? "Another process is using the port." : "The port is out of range.")
            + " Choose another port with --port P.");
  }

  private void report(String check, boolean passed, String detail, String remedy) {
    System.out.printf("%s %-12s %s%n", passed ? "✓" : "✗", check, detail);
    if (!passed) {
      System.out.printf("  %-12s → %s%n", "", CommandSuggestions.adapt(remedy, spec.commandLine()));
      healthy = false;
    }
  }

  private static Path nearestExisting(Path path) {
    Path candidate = path;
    while (!Files.exists(candidate) && candidate.getParent() != null) {
      candidate = candidate.getParent();
    }
    return candidate;
  }

  private static long memoryBytes() {
    var system =
        (com.sun.management.OperatingSystemMXBean)
            java.lang.management.ManagementFactory.getOperatingSystemMXBean();
    return system.getTotalMemorySize();
  }
}
