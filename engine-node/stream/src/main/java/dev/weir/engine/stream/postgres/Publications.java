package dev.weir.engine.stream.postgres;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.federation.PostgresReplicationSession;
import dev.weir.engine.stream.source.PostgresSettings.SourceTable;
import dev.weir.sql.SqlText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The publications of a Stream: either one that the user manages, or two that Weir manages. Tables
 * without a key get a publication of their own, because PostgreSQL refuses to update a table that
 * publishes updates and has no replica identity.
 */
final class Publications {
  private static final String MEMBERS =
      """
      SELECT prrelid, prrelid::regclass::text FROM pg_publication_rel
      JOIN pg_publication p ON p.oid = prpubid WHERE pubname = ?::name""";

  /** The JSON form hides which columns this PostgreSQL version has. */
  private static final String COVERAGE =
      """
      SELECT pubinsert AND pubtruncate, pubupdate AND pubdelete,
        to_jsonb(t) ->> 'rowfilter' IS NULL AND coalesce(to_jsonb(p) ->> 'pubgencols', 'n') = 'n'
          AND NOT EXISTS (SELECT FROM pg_publication_rel r
            WHERE prpubid = p.oid AND prrelid = ?::oid AND to_jsonb(r) ->> 'prattrs' IS NOT NULL)
      FROM pg_publication p JOIN pg_publication_tables t USING (pubname)
      WHERE pubname = ?::name AND schemaname = ?::name AND tablename = ?::name""";

  private final PostgresReplicationSession session;
  private final @Nullable String existing;
  private final String keyed;
  private final String keyless;

  /**
   * @param existing the publication that the user manages; null if Weir manages them
   */
  Publications(PostgresReplicationSession session, String slot, @Nullable String existing) {
    this.session = session;
    this.existing = existing;
    this.keyed = slot;
    this.keyless = slot + "_inserts";
  }

  List<String> names() {
    return existing == null ? List.of(keyed, keyless) : List.of(existing);
  }

  boolean allExist() {
    return names().stream().allMatch(this::exists);
  }

  private boolean exists(String name) {
    return !session
        .query("SELECT FROM pg_publication WHERE pubname = ?::name", row -> true, name)
        .isEmpty();
  }

  /** Creates Weir's publications if necessary, and makes them contain exactly these tables. */
  void publish(Map<SourceTable, TableDefinition> tables) {
    if (existing != null) {
      tables.forEach(this::requireCoverage);
      return;
    }
    publish(keyed, "insert, update, delete, truncate", tables, true);
    publish(keyless, "insert, truncate", tables, false);
  }

  private void publish(
      String name, String operations, Map<SourceTable, TableDefinition> tables, boolean withKey) {
    if (!exists(name)) {
      session.execute(
          "CREATE PUBLICATION %s WITH (publish = '%s', publish_via_partition_root = true)"
              .formatted(name, operations));
    }
    Map<Long, String> obsolete = new HashMap<>();
    session
        .query(MEMBERS, row -> Map.entry(row.getLong(1), row.getString(2)), name)
        .forEach(member -> obsolete.put(member.getKey(), member.getValue()));
    tables.forEach(
        (table, definition) -> {
          if (definition.key().isEmpty() != withKey && obsolete.remove(definition.oid()) == null) {
            session.execute(
                "ALTER PUBLICATION %s ADD TABLE %s"
                    .formatted(name, SourceCatalog.sqlName(table, definition)));
          }
        });
    for (String table : obsolete.values()) {
      session.execute("ALTER PUBLICATION %s DROP TABLE ONLY %s".formatted(name, table));
    }
  }

  /** Fails unless the changes of a table with this definition are published. */
  void requireCoverage(SourceTable table, TableDefinition definition) {
    String name = existing != null ? existing : definition.key().isEmpty() ? keyless : keyed;
    List<Boolean> covered =
        session.query(
            COVERAGE,
            row ->
                row.getBoolean(1)
                    && (row.getBoolean(2) || definition.key().isEmpty())
                    && row.getBoolean(3),
            Long.toString(definition.oid()),
            name,
            table.schema(),
            table.name());
    if (!covered.contains(true)) {
      throw new WeirException(
          ErrorCode.INVALID_RESOURCE,
          "the publication %s does not exist or does not publish all changes of %s"
              .formatted(SqlText.readable(name), SourceCatalog.displayName(table)),
          "Publish the table with all operations, and without a row filter, a column list or"
              + " generated columns. A partitioned table needs publish_via_partition_root.");
    }
  }

  /** Drops the publications that Weir manages. */
  void drop() {
    if (existing == null) {
      session.execute("DROP PUBLICATION IF EXISTS " + keyed + ", " + keyless);
    }
  }
}
