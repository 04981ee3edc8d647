package dev.weir.engine.stream.postgres;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.engine.stream.postgres.ReplicaLayout.Target;
import dev.weir.engine.stream.postgres.TableDefinition.Column;
import dev.weir.engine.stream.source.PostgresSettings;
import dev.weir.engine.stream.source.PostgresSettings.SourceTable;
import dev.weir.engine.stream.source.SourceContext;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.PutCondition;
import dev.weir.storage.StorageFailures;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.Set;

/**
 * The source columns that a Stream has excluded, by their identity in PostgreSQL. Options refer to
 * names, so a renamed table or a detached partition could otherwise expose such a column. Stored
 * under the Stream's name, to outlast a resync and a dropped target. Not thread-safe.
 */
final class ExclusionHistory {
  /** The oldest entries are forgotten first; partition rotation adds new ones forever. */
  private static final int ENTRIES_MAX = 50_000;

  private final ObjectStore store;
  private final String key;
  private final PostgresSettings settings;
  private final SequencedSet<Exclusion> entries = new LinkedHashSet<>();
  private String server = "";

  record Content(String server, List<Exclusion> entries) {}

  /**
   * A column of the relation {@code oid}, which is excluded while the options of {@code table} name
   * {@code option}.
   *
   * @param number 0 in a partition or child, where only the name is known
   */
  record Exclusion(long oid, int number, String name, SourceTable table, String option) {}

  ExclusionHistory(SourceContext context) {
    this.store = context.store();
    this.key = SlotCheckpoint.KEY_PREFIX + "exclusions-" + context.name();
    this.settings = Objects.requireNonNull(context.settings().postgres());
  }

  /** Reads the entries that apply to a cluster and to the present options. */
  void load(String systemId) {
    server = systemId;
    entries.clear();
    try (InputStream in = store.open(key, 0)) {
      Content stored = JsonMappers.LENIENT.readValue(in, Content.class);
      if (stored.server().equals(server)) {
        entries.addAll(stored.entries());
        entries.removeIf(
            entry -> !settings.options(entry.table()).excludeColumns().contains(entry.option()));
      }
    } catch (NoSuchFileException expected) {
      // The Stream has never excluded a column.
    } catch (IOException e) {
      throw StorageFailures.toWeirException("reading " + key, e);
    }
  }

  /** Returns whether the options have excluded a column, even of a table that is now dropped. */
  boolean hasApplied(PostgresSettings.TableOptions options) {
    return entries.stream().map(Exclusion::table).anyMatch(options::appliesTo);
  }

  /** Lists the tables of which a column was excluded under this name. */
  List<SourceTable> listTables(String option) {
    return entries.stream()
        .filter(entry -> entry.option().equals(option))
        .map(Exclusion::table)
        .distinct()
        .toList();
  }

  /** Fails if a column that is about to be replicated was excluded under another name. */
  void requireNotExcluded(SourceTable table, long oid, List<Column> columns) {
    for (Exclusion entry : entries) {
      for (Column column : entry.oid() == oid ? columns : List.<Column>of()) {
        if (entry.number() == 0
            ? entry.name().equals(column.name())
            : entry.number() == column.number()) {
          throw new WeirException(
              ErrorCode.INVALID_RESOURCE,
              "the column %s of %s was excluded as %s of %s"
                  .formatted(
                      column.name(),
                      SourceCatalog.displayName(table),
                      entry.option(),
                      SourceCatalog.displayName(entry.table())),
              "Exclude it under its present name in postgres.tableOptions, or exclude the table.");
        }
      }
    }
  }

  /** Records the excluded columns of a table, its partitions and its children. */
  void record(SourceTable table, ReplicaLayout layout) {
    TableDefinition source = layout.source();
    Set<Long> oids = new HashSet<>(source.members().keySet());
    oids.addAll(source.partitions().keySet());
    int before = entries.size();
    for (int i = 0; i < layout.targets().size(); i++) {
      Target target = layout.targets().get(i);
      Column column = source.columns().get(i);
      if (target.excluded()) {
        String option = Objects.requireNonNull(target.option());
        oids.forEach(
            oid ->
                entries.addLast(
                    new Exclusion(
                        oid,
                        oid == source.oid() ? column.number() : 0,
                        column.name(),
                        table,
                        option)));
      }
    }
    if (entries.size() > before) {
      write();
    }
  }

  private void write() {
    while (entries.size() > ENTRIES_MAX) {
      entries.removeFirst();
    }
    try {
      var unused =
          store.put(
              key,
              JsonMappers.LENIENT.writeValueAsBytes(new Content(server, List.copyOf(entries))),
              PutCondition.NONE);
    } catch (IOException e) {
      throw StorageFailures.toWeirException("writing " + key, e);
    }
  }
}
