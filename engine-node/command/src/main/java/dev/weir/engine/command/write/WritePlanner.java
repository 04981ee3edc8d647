package dev.weir.engine.command.write;

import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.contracts.query.Origin;
import dev.weir.engine.analyzer.command.DataCommand;
import dev.weir.engine.analyzer.command.DynamicTableCommand;
import dev.weir.engine.analyzer.command.ExportCommand;
import dev.weir.engine.analyzer.command.MaintenanceCommand;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.engine.analyzer.command.WriteCommand;
import dev.weir.engine.load.upload.Upload;
import dev.weir.engine.load.upload.UploadDirectory;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.apply.ChangeSet;
import dev.weir.engine.write.apply.ReadBudget;
import dev.weir.engine.write.commit.VerifiedCommits;
import dev.weir.engine.write.maintenance.MaintenanceSize;
import dev.weir.engine.write.segment.SegmentRef;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.TableAccess;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/**
 * Decides which writes need a compute node. The others run in the gateway, so they neither resume a
 * suspended cluster nor delay the suspension of an idle cluster. Thread-safe.
 */
final class WritePlanner {
  /** Maximum size of the text and parameters of an INSERT … VALUES that runs in the gateway. */
  static final int GATEWAY_INSERT_BYTES_MAX = 64 << 10;

  /** Maximum total size of the files that automatic maintenance processes in the gateway. */
  static final long GATEWAY_MAINTENANCE_BYTES_MAX = 16L << 20;

  /** Maximum size of the stored files with which the gateway compares streamed rows. */
  static final ReadBudget GATEWAY_READS = new ReadBudget(GATEWAY_MAINTENANCE_BYTES_MAX, 2_000_000);

  private static final long TRICKLE_BYTES_MAX = 1L << 20;
  private static final int TRICKLE_ROWS_MAX = 1_000;
  private static final int TRICKLE_TABLES_MAX = 10_000;

  /** The UUIDs of the tables whose latest streamed rows were applied in this gateway. */
  private final Set<String> trickleTables =
      Collections.newSetFromMap(
          Caffeine.newBuilder().maximumSize(TRICKLE_TABLES_MAX).<String, Boolean>build().asMap());

  private final CatalogProvider catalogs;
  private final TableAccess access;
  private final UploadDirectory uploads;

  WritePlanner(CatalogProvider catalogs, TableAccess access, UploadDirectory uploads) {
    this.catalogs = catalogs;
    this.access = access;
    this.uploads = uploads;
  }

  /**
   * Plans a write as a task. Returns empty if it needs no compute node, which includes a write that
   * its executor is certain to refuse.
   *
   * @param context has the text of the command, which the node receives instead of the command
   */
  Optional<WriteTask> plan(
      WriteCommand command, TableIdentifier table, boolean replace, QueryContext context) {
    List<Upload> files = uploadsOf(command, context);
    if (command instanceof DataCommand.Truncate || isSmallInsert(command, context, files)) {
      return Optional.empty();
    }
    Optional<Relation> existing = access.find(table, context);
    TableIdentifier target =
        existing.map(TableAccess::identifier).orElse(TableAccess.qualified(table, context));
    boolean permitted =
        existing.isPresent()
            ? mayWrite(command, existing.get(), context)
            : mayCreate(command, target, context);
    // The node's requests name a namespace by its levels joined with dots.
    if (!permitted
        || Stream.of(target.namespace().levels()).anyMatch(level -> level.contains("."))) {
      return Optional.empty();
    }
    String key = existing.map(Relation::getUuid).orElse(target.toString());
    boolean compacts = command instanceof MaintenanceCommand.Optimize;
    WriteTask task =
        new WriteTask(null, compacts, replace, context, target, key, files, catalogs, access);
    return isSmallMaintenance(command, task) ? Optional.empty() : Optional.of(task);
  }

  /** Plans an export. Its target has no namespace, so the node can commit to no table. */
  WriteTask plan(ExportCommand export, QueryContext context) {
    String key =
        Optional.ofNullable(export.table())
            .flatMap(table -> access.find(table, context))
            .map(Relation::getUuid)
            .orElse(export.destination());
    return new WriteTask(
        null,
        false,
        false,
        context,
        TableIdentifier.of(export.destination()),
        key,
        List.of(),
        catalogs,
        access);
  }

  /** Plans a change set as a task. Returns empty if it changes only properties. */
  Optional<WriteTask> plan(ChangeSet changes, QueryContext context) {
    if (changes.segments().isEmpty()) {
      return Optional.empty();
    }
    String key = changes.tableUuid().toString();
    trickleTables.remove(key);
    return Optional.of(
        new WriteTask(
            changes, false, false, context, changes.table(), key, List.of(), catalogs, access));
  }

  /** Returns whether a change set has rows, and few enough for the gateway to apply them. */
  static boolean isTrickle(ChangeSet changes) {
    List<SegmentRef> segments = changes.segments();
    return !segments.isEmpty()
        && segments.stream().mapToLong(SegmentRef::rows).sum() <= TRICKLE_ROWS_MAX
        && segments.stream().mapToLong(SegmentRef::bytes).sum() <= TRICKLE_BYTES_MAX;
  }

  /** Moves the small merges of the set's table to the gateway, until a set needs a node again. */
  void appliedInGateway(ChangeSet changes) {
    trickleTables.add(changes.tableUuid().toString());
  }

  private List<Upload> uploadsOf(WriteCommand command, QueryContext context) {
    return Stream.concat(
            command instanceof DataCommand.Copy copy ? copy.files().stream() : Stream.empty(),
            Stream.ofNullable(context.request().parameterRows()))
        .distinct()
        .flatMap(reference -> uploads.find(reference, context.caller()).stream())
        .toList();
  }

  private static boolean isSmallInsert(
      WriteCommand command, QueryContext context, List<Upload> files) {
    WriteCommand change =
        command instanceof DataCommand.Returning returning ? returning.change() : command;
    if (!(change instanceof DataCommand.Insert)) {
      return false;
    }
    String sql = context.request().sql();
    long bytes =
        sizeOf(sql)
            + context.request().parameters().stream().mapToLong(WritePlanner::sizeOf).sum()
            + files.stream().mapToLong(Upload::bytes).sum();
    return bytes <= GATEWAY_INSERT_BYTES_MAX
        && !command.descriptor().execution().sources().mayQueryTables();
  }

  private static long sizeOf(@Nullable Object value) {
    return switch (value) {
      case String text -> text.getBytes(StandardCharsets.UTF_8).length;
      case byte[] bytes -> bytes.length;
      case null, default -> Long.BYTES;
    };
  }

  /** A coarse check; the executor checks the exact privileges and the row policies. */
  private static boolean mayWrite(WriteCommand command, Relation relation, QueryContext context) {
    Set<Privilege> sufficient = command.descriptor().execution().writePrivileges();
    return relation.getKind() == RelationKind.TABLE
        && (context.caller().admin()
            || relation.getPolicy().getPrivilegesList().stream().anyMatch(sufficient::contains));
  }

  private boolean mayCreate(WriteCommand command, TableIdentifier target, QueryContext context) {
    if (command instanceof TableCommand.CreateTableAs
        || command instanceof DynamicTableCommand.RunRefresh) {
      // Throw here, because the executor would read the source before this check.
      access.requireCreate(target.namespace(), context);
      return true;
    }
    if (!(command instanceof DataCommand.Copy)) {
      return false;
    }
    try {
      access.requireCreate(target.namespace(), context);
      return true;
    } catch (WeirException denied) {
      if (denied.code() != ErrorCode.PERMISSION_DENIED) {
        throw denied;
      }
      return false;
    }
  }

  private boolean isSmallMaintenance(WriteCommand command, WriteTask task) {
    if (command instanceof MaintenanceCommand.Optimize optimize && optimize.tier() != null) {
      // Runs in the process that applies the table's streams, where the two take turns to commit.
      return task.context().origin().kind() == Origin.Kind.SYSTEM
          && trickleTables.contains(task.placementKey())
          && MaintenanceSize.ofTier(
                  VerifiedCommits.load(catalogs, task.target(), task.context()), optimize.tier())
              <= GATEWAY_MAINTENANCE_BYTES_MAX;
    }
    boolean expiresRows = task.isMaintenance() && command instanceof DataCommand.Delete;
    if (!task.isCompaction() && !expiresRows) {
      return false;
    }
    Table table = VerifiedCommits.load(catalogs, task.target(), task.context());
    long bytes = expiresRows ? MaintenanceSize.ofTable(table) : MaintenanceSize.ofCompaction(table);
    return bytes <= (task.isMaintenance() ? GATEWAY_MAINTENANCE_BYTES_MAX : 0);
  }
}
