package dev.weir.apply;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.apply.table.TablePlan;
import dev.weir.client.RestClient;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.files.LocalFiles;
import dev.weir.contracts.files.SkippedFiles;
import dev.weir.contracts.files.UncheckedIo;
import dev.weir.crds.DeletionPolicy;
import dev.weir.crds.table.LoadLocation;
import dev.weir.crds.table.Table;
import dev.weir.crds.table.TableLoad;
import dev.weir.crds.table.TableLoads;
import dev.weir.crds.table.TableSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The checks that only the Table of a team needs. Stateless. */
final class TeamTables {
  private TeamTables() {}

  /**
   * Checks that the team's role allows the Table. The failure does not reveal whether a table that
   * the team cannot see exists.
   *
   * @throws WeirException PERMISSION_DENIED
   */
  static void authorize(RestClient team, Table table) {
    TableSpec spec = table.getSpec();
    JsonNode stored = team.find(TableKind.path(table)).orElse(null);
    List<TableLoad> loads = TableLoads.pending(spec, TableKind.facts(table, stored));
    for (TableLoad load : loads) {
      if (needsAdministrator(load.location())) {
        throw denied(
            "spec.load: only administrators can load " + load.source(),
            "use connection:NAME/KEY, with a connection on which the team's role has READ FILES");
      }
    }
    List<String> missing = new ArrayList<>(List.of("SELECT", "ALTER"));
    if (stored == null) {
      missing.add("CREATE");
    }
    if (!loads.isEmpty()) {
      missing.add("INSERT");
    }
    if (spec.deletionPolicy() == DeletionPolicy.DELETE) {
      missing.add("DROP");
    }
    team.get(
            "%s/TABLE/privileges?namespace=%s&table=%s"
                .formatted(
                    Claim.OWNERS,
                    RestClient.encode(spec.namespace()),
                    RestClient.encode(TablePlan.name(table))))
        .forEach(granted -> missing.remove(granted.asText()));
    if (!missing.isEmpty()) {
      throw denied(
          "the team's role lacks %s on table %s"
              .formatted(String.join(", ", missing), TablePlan.fullName(table)),
          "ask an administrator for these privileges, or change spec.namespace");
    }
  }

  /**
   * Checks that no symbolic link leads a local source out of its resource's directory, because the
   * server reads it with its own file permissions.
   *
   * @throws WeirException PERMISSION_DENIED
   */
  static void requireConfined(TableLoad load, Path source, Path resourceFile) {
    for (Path file : LocalFiles.expand(List.of(source.toString()), new SkippedFiles())) {
      if (Files.exists(file)
          && !UncheckedIo.call(
              () ->
                  file.toRealPath()
                      .startsWith(resourceFile.toAbsolutePath().getParent().toRealPath()))) {
        throw denied(
            "spec.load: " + load.source() + " links to a file outside the resource's directory",
            "copy the file into that directory");
      }
    }
  }

  /** Returns whether the source is read with Weir's own credentials or network access. */
  private static boolean needsAdministrator(LoadLocation location) {
    return switch (location) {
      case LoadLocation.BucketObject object -> object.connection() == null;
      case LoadLocation.NpmFile unused -> true;
      case LoadLocation.LocalFile unused -> false;
    };
  }

  private static WeirException denied(String message, String hint) {
    return new WeirException(ErrorCode.PERMISSION_DENIED, message, hint);
  }
}
