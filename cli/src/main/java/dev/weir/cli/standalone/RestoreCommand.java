package dev.weir.cli.standalone;

import dev.weir.cli.option.DataDirectoryOption;
import dev.weir.cli.output.CommandSuggestions;
import dev.weir.cli.output.Terminal;
import dev.weir.config.ServerSettings;
import dev.weir.datadir.DataDirectory;
import dev.weir.datadir.backup.Backup;
import dev.weir.datadir.backup.BackupLocation;
import dev.weir.datadir.backup.BackupReader;
import dev.weir.datadir.backup.RestoreRun;
import dev.weir.storage.StorageFailures;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code weir restore}. */
@Command(
    name = "restore",
    description = "Restore a backup into a new data directory.",
    footer = {
      "",
      "  ./weir restore /mnt/backups --data new-folder",
      "  ./weir up --data new-folder",
      "",
      "Table data is restored into the data directory, or into the bucket named by "
          + "WEIR_STORAGE_BUCKET, as with ./weir up."
    })
public final class RestoreCommand implements Callable<Integer> {
  @Mixin DataDirectoryOption target;
  @Spec CommandSpec spec;

  @Parameters(paramLabel = "PLACE", description = "Backup location, as passed to ./weir backup.")
  String location;

  @Option(
      names = "--backup",
      paramLabel = "ID",
      description = "ID of the backup, as shown by ./weir backup --list (default: the newest).")
  @Nullable String id;

  @Option(
      names = "--namespace",
      paramLabel = "NAME",
      description =
          "Move a cluster's dashboards, notebooks and reports to the namespace in which you will"
              + " apply their resources, such as 'default'.")
  @Nullable String namespace;

  @Override
  public Integer call() throws InterruptedException {
    try {
      return run();
    } catch (IOException e) {
      throw StorageFailures.toWeirException("restoring from " + location, e);
    }
  }

  private int run() throws IOException, InterruptedException {
    DataDirectory folder = target.folder();
    try (BackupLocation backups = BackupLocation.open(location, System.getenv(), false)) {
      Backup backup = backups.select(id);
      checkNamespace(backup);
      List<String> warnings =
          new RestoreRun(
                  new BackupReader(backups, backup),
                  folder,
                  ServerSettings.ofProcess().bucket(),
                  namespace)
              .run(
                  (files, bytes) ->
                      Terminal.progress("  restored " + BackupCommand.size(files, bytes)));
      Terminal.endProgress();
      System.out.printf(
          "Restored backup %s into %s: %s.%n",
          backup.id(), folder.root(), BackupCommand.size(backup.files().size(), backup.bytes()));
      warnings.forEach(warning -> System.err.println("Warning: " + warning));
      if (backup.source() != null && namespace == null) {
        System.out.printf(
            "Dashboards, notebooks and reports remain in the namespace of %s. Apply their resources"
                + " there, or restore with --namespace.%n",
            backup.source());
      }
      System.out.println(CommandSuggestions.adapt("Start it: ./weir up", spec.commandLine()));
      return 0;
    }
  }

  private void checkNamespace(Backup backup) {
    if (namespace != null && !namespace.matches("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?")) {
      throw new ParameterException(
          spec.commandLine(), "--namespace must have 1 to 63 lowercase letters, digits and '-'.");
    }
    if (namespace != null && backup.countResources() > 0) {
      throw new ParameterException(
          spec.commandLine(),
          "--namespace cannot be used with this backup, because it contains the applied resources"
              + " with their namespaces.");
    }
  }
}
