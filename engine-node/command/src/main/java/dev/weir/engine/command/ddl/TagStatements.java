package dev.weir.engine.command.ddl;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.engine.analyzer.command.CommandOutput;
import dev.weir.engine.analyzer.command.MaintenanceCommand;
import dev.weir.engine.analyzer.resolve.Pin;
import dev.weir.engine.analyzer.resolve.RelationName;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.commit.VerifiedCommits;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.IcebergCatalogCalls;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.storage.iceberg.SnapshotTags;
import dev.weir.storage.iceberg.ThinnedHistory;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.apache.iceberg.HasTableOperations;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotRef;
import org.apache.iceberg.Table;

/** Creates and drops the Iceberg tags of a table. Thread-safe. */
final class TagStatements {
  private static final int NAME_CHARS_MAX = 200;

  private final CatalogProvider catalogs;
  private final TableAccess access;

  TagStatements(CatalogProvider catalogs, TableAccess access) {
    this.catalogs = catalogs;
    this.access = access;
  }

  CommandOutput create(MaintenanceCommand.CreateTag create, QueryContext context) {
    String tag = create.tag();
    requireValidName(tag);
    Relation relation =
        access.require(create.table(), RelationKind.TABLE, Privilege.ALTER, context);
    RelationName name = RelationName.of(relation.getName());
    Table table = load(relation, context);
    if (!hasTag(table, tag)) {
      requireRoom(table, name);
    } else if (create.ifNotExists()) {
      return CommandOutput.status("tag " + tag + " already exists");
    } else if (!create.orReplace()) {
      throw new WeirException(
          ErrorCode.ALREADY_EXISTS,
          "table " + name + " already has the tag " + tag,
          "Choose another name, or move the tag with CREATE OR REPLACE TAG.");
    }
    Snapshot snapshot = target(create, name, table);
    Instant expiry = create.retention() == null ? null : Instant.now().plus(create.retention());
    IcebergCatalogCalls.run(
        "create the tag " + tag, () -> SnapshotTags.set(table, tag, snapshot, expiry));
    return CommandOutput.status("tag " + tag + " created at snapshot " + snapshot.snapshotId());
  }

  CommandOutput drop(MaintenanceCommand.DropTag drop, QueryContext context) {
    String tag = drop.tag();
    Table table =
        load(access.require(drop.table(), RelationKind.TABLE, Privilege.ALTER, context), context);
    if (!hasTag(table, tag)) {
      if (drop.ifExists()) {
        return CommandOutput.status("tag " + tag + " does not exist");
      }
      throw new WeirException(
          ErrorCode.VALUE_ERROR,
          "table " + drop.table() + " has no tag " + tag,
          "SHOW TAGS FROM lists a table's tags. Their names are case-sensitive.");
    }
    if (tag.equals(ThinnedHistory.TAG)) {
      throw new WeirException(
          ErrorCode.VALUE_ERROR,
          "the tag " + tag + " protects the table's thinned history and cannot be dropped",
          "Leave it in place; Weir moves it as snapshots expire.");
    }
    IcebergCatalogCalls.run("drop the tag " + tag, () -> SnapshotTags.remove(table, List.of(tag)));
    return CommandOutput.status("tag " + tag + " dropped");
  }

  private static Snapshot target(
      MaintenanceCommand.CreateTag create, RelationName name, Table table) {
    if (create.target() != null) {
      return Pin.parse(create.byTime(), create.target())
          .snapshotOf(name, ((HasTableOperations) table).operations().current());
    }
    if (table.currentSnapshot() == null) {
      throw new WeirException(
          ErrorCode.VALUE_ERROR,
          "table " + name + " has no snapshot to tag",
          "Write to the table first.");
    }
    if (!Objects.equals(table.currentSnapshot().schemaId(), table.schema().schemaId())) {
      // A change of columns adds no snapshot, so the tag would show the earlier columns.
      IcebergCatalogCalls.run("create a snapshot of " + name, table.newFastAppend()::commit);
    }
    return table.currentSnapshot();
  }

  /** Returns whether the tag exists, and refuses the name of a branch. */
  private static boolean hasTag(Table table, String name) {
    SnapshotRef existing = table.refs().get(name);
    if (name.equals(SnapshotRef.MAIN_BRANCH) || (existing != null && existing.isBranch())) {
      throw new WeirException(
          ErrorCode.VALUE_ERROR,
          name + " is a branch, not a tag",
          "Choose another name. Only an Iceberg client can change branches.");
    }
    return existing != null;
  }

  private static void requireValidName(String tag) {
    String problem = null;
    if (tag.length() > NAME_CHARS_MAX) {
      problem = "a tag's name has at most " + NAME_CHARS_MAX + " characters";
    } else if (Pin.parse(false, tag).ref() == null) {
      problem = "the name " + tag + " would be read as a snapshot ID";
    } else if (SnapshotTags.isReserved(tag)) {
      problem = "the name " + tag + " is reserved for Weir";
    }
    if (problem != null) {
      throw new WeirException(ErrorCode.VALUE_ERROR, problem, "Choose another name.");
    }
  }

  private static void requireRoom(Table table, RelationName name) {
    long tags =
        table.refs().entrySet().stream()
            .filter(ref -> ref.getValue().isTag() && !SnapshotTags.isReserved(ref.getKey()))
            .count();
    if (tags >= SnapshotTags.TAGS_MAX) {
      throw new WeirException(
          ErrorCode.VALUE_ERROR,
          "table " + name + " has the maximum of " + SnapshotTags.TAGS_MAX + " tags",
          "Drop some tags, and let new ones expire with RETAIN.");
    }
  }

  private Table load(Relation relation, QueryContext context) {
    return VerifiedCommits.load(catalogs, TableAccess.identifier(relation), context);
  }
}
