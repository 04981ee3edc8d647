package dev.weir.cli.standalone;

import dev.weir.cli.option.ServerOptions;
import dev.weir.cli.output.ProgressFormatter;
import dev.weir.cli.output.Terminal;
import dev.weir.client.RestClient;
import dev.weir.contracts.backup.BackupResult;
import dev.weir.contracts.config.AzureLocation;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.datadir.ProcessRecord;
import dev.weir.datadir.backup.Backup;
import dev.weir.datadir.backup.BackupLocation;
import dev.weir.datadir.backup.BackupLocationLock;
import dev.weir.datadir.backup.BackupRequest;
import dev.weir.datadir.backup.BackupRun;
import dev.weir.storage.StorageFailures;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code weir backup}. */
@Command(
    name = "backup",
    description = {
      "Back up all Weir data to a directory or a bucket while Weir is in use.",
      "Files already stored by an earlier backup in the same location are not copied " + "again."
    },
    footer = {
      "",
      "  ./weir backup /mnt/backups --keep 7",
      "  ./weir backup --list /mnt/backups",
      "  ./weir restore /mnt/backups --data new-folder",
      "",
      "A backup contains tokens and all table data, so restrict access to it. Configure"
          + " a bucket with",
      "AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY, AWS_REGION and AWS_ENDPOINT_URL, and an Azure container with AZURE_STORAGE_KEY or AZURE_STORAGE_SAS_TOKEN."
    })
public final class BackupCommand implements Callable<Integer> {
  @Mixin ServerOptions target;
  @Spec CommandSpec spec;

  private final String owner = UUID.randomUUID().toString();

  @Parameters(
      paramLabel = "PLACE",
      description =
          "Backup location: a directory (created if missing), s3://BUCKET/PREFIX or "
              + AzureLocation.URL_SYNTAX
              + ".")
  String location;

  @Option(
      names = "--keep",
      paramLabel = "N",
      description = "After the backup, delete all but the newest N backups in PLACE.")
  @Nullable Integer keep;

  @ArgGroup @Nullable Action instead;

  /** Mutually exclusive actions that run instead of creating a backup. */
  static final class Action {
    @Option(names = "--list", description = "List the backups in PLACE.")
    boolean list;

    @Option(names = "--check", description = "Verify the checksums of all backups in PLACE.")
    boolean check;

    @Option(
        names = "--delete",
        paramLabel = "ID",
        description = "Delete the backup with this ID. Other backups are not affected.")
    @Nullable String delete;
  }

  @Override
  public Integer call() throws InterruptedException {
    try {
      return run();
    } catch (IOException e) {
      throw StorageFailures.toWeirException("the backup in " + location, e);
    }
  }

  private int run() throws IOException, InterruptedException {
    if (keep != null && (keep < 1 || instead != null)) {
      throw new ParameterException(
          spec.commandLine(),
          "--keep must be at least 1 and cannot be combined with --list, --check or "
              + "--delete.");
    }
    try (BackupLocation backups = BackupLocation.open(location, System.getenv(), instead == null)) {
      if (instead == null) {
        return create(backups);
      }
      if (instead.delete != null) {
        try (BackupLocationLock ignored = BackupLocationLock.acquire(backups, owner)) {
          backups.delete(List.of(instead.delete));
        }
        System.out.println("Removed " + instead.delete + ".");
        return 0;
      }
      return instead.check ? check(backups) : list(backups);
    }
  }

  private int create(BackupLocation backups) throws IOException, InterruptedException {
    BackupResult result = backUpFromServer(backups);
    Terminal.endProgress();
    System.out.printf(
        "Backup %s: %s, of which %s are new.%n",
        result.id(),
        size(result.files(), result.bytes()),
        size(result.filesCopied(), result.bytesCopied()));
    result.warnings().forEach(warning -> System.err.println("Warning: " + warning));
    BackupResult.Failure failure = result.error();
    if (failure != null) {
      throw new WeirException(ErrorCode.valueOf(failure.code()), failure.message(), failure.hint());
    }
    return 0;
  }

  private BackupResult backUpFromServer(BackupLocation backups)
      throws IOException, InterruptedException {
    if (target.url != null || ProcessRecord.read(target.folder()).isPresent()) {
      return run(backups, target.client());
    }
    if (!Files.exists(target.folder().versionFile())) {
      throw new WeirException(
          ErrorCode.RESOURCE_NOT_FOUND,
          "There is no Weir data in " + target.folder().root() + ".",
          "Specify the data directory with --data.");
    }
    System.err.println(
        "Weir is not running on " + target.folder().root() + "; starting it for the backup.");
    int port = LoopbackPorts.findFree();
    ServerProcess server = ServerProcess.start(target.folder(), port, 0, List.of());
    try {
      server.awaitReady();
      return run(backups, RestClient.forCommand(server.url(), target.token()));
    } finally {
      server.stop();
    }
  }

  private BackupResult run(BackupLocation backups, RestClient client)
      throws IOException, InterruptedException {
    return new BackupRun(
            new RestBackupSource(client),
            backups,
            new BackupRequest(owner, null, keep, null),
            (files, bytes) -> Terminal.progress("  copied " + size(files, bytes)))
        .run();
  }

  private static int list(BackupLocation backups) throws IOException {
    for (String id : backups.ids()) {
      Backup backup = backups.read(id);
      System.out.printf(
          "%s  %s%s%n",
          id,
          size(backup.files().size(), backup.bytes()),
          backup.source() == null ? "" : "  " + backup.source());
    }
    return 0;
  }

  private static int check(BackupLocation backups) throws IOException {
    Set<String> verified = new HashSet<>();
    boolean intact = true;
    for (String id : backups.ids()) {
      List<String> damaged = backups.check(backups.read(id), verified);
      System.out.printf("%s  %s%n", id, damaged.isEmpty() ? "whole" : "damaged");
      damaged.forEach(file -> System.out.println("  " + file));
      intact &= damaged.isEmpty();
    }
    return intact ? 0 : 1;
  }

  static String size(long files, long bytes) {
    return String.format(
        Locale.ROOT,
        "%,d %s, %s",
        files,
        files == 1 ? "file" : "files",
        ProgressFormatter.bytes(bytes));
  }
}
