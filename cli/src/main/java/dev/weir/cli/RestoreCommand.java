package dev.weir.cli;

import dev.weir.config.ServerSettings;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.datadir.DataDirectory;
import dev.weir.datadir.StandaloneObjectStore;
import dev.weir.datadir.backup.Backup;
import dev.weir.datadir.backup.BackupLocation;
import dev.weir.datadir.backup.RestoreRun;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.StorageFailures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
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
final class RestoreCommand implements Callable<Integer> {
  @Mixin DataDirectoryOption target;
  @Spec CommandSpec spec;

  @Parameters(paramLabel = "PLACE", description = "Backup location, as passed to ./weir backup.")
  String location;

  @Option(
      names = "--backup",
      paramLabel = "ID",
      description = "ID of the backup, as shown by ./weir backup --list (default: the newest).")
  @Nullable String id;

  @Override
  public Integer call() {
    try {
      return run();
    } catch (IOException e) {
      throw StorageFailures.toWeirException("restoring from " + location, e);
    }
  }

  private int run() throws IOException {
    DataDirectory folder = target.folder();
    requireEmpty(folder);
    try (BackupLocation backups = BackupLocation.open(location, System.getenv(), false)) {
      Backup backup = id == null ? newest(backups) : backups.read(id);
      Files.createDirectories(folder.root());
      try (ObjectStore objects =
          StandaloneObjectStore.open(folder, ServerSettings.ofProcess().bucket())) {
        new RestoreRun(backups, backup, folder, objects)
            .run(
                (files, bytes) ->
                    Terminal.progress("  restored " + BackupCommand.size(files, bytes)));
      } catch (IOException | RuntimeException failure) {
        deletePartialRestore(folder);
        throw failure;
      }
      Terminal.endProgress();
      System.out.printf(
          "Restored backup %s into %s: %s.%n",
          backup.id(), folder.root(), BackupCommand.size(backup.files().size(), backup.bytes()));
      System.out.println(CommandSuggestions.adapt("Start it: ./weir up", spec.commandLine()));
      return 0;
    }
  }

  private Backup newest(BackupLocation backups) throws IOException {
    return backups
        .newest()
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.RESOURCE_NOT_FOUND,
                    "There is no complete backup in " + location + ".",
                    "Specify the backup location that was passed to ./weir backup."));
  }

  private static void requireEmpty(DataDirectory folder) throws IOException {
    if (!Files.exists(folder.root())) {
      return;
    }
    try (Stream<Path> entries = Files.list(folder.root())) {
      if (entries.findAny().isPresent()) {
        throw new WeirException(
            ErrorCode.DATA_FOLDER_UNUSABLE,
            "The directory " + folder.root() + " is not empty.",
            "Specify a new data directory with --data, or move the existing directory first.");
      }
    }
  }

  /** Deletes a partial restore. The directory was empty beforehand, so no other data is lost. */
  private static void deletePartialRestore(DataDirectory folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder.root())) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
