package dev.weir.engine.stream.postgres;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.federation.PostgresReplicationSession;
import dev.weir.engine.stream.postgres.TableDefinition.Column;
import dev.weir.engine.stream.source.PostgresSettings.SourceTable;
import dev.weir.sql.SqlText;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the definitions of source tables from PostgreSQL's catalog. */
final class SourceCatalog {
  /**
   * A single statement, so that all values come from one snapshot. It locks no table, so DDL does
   * not block it.
   */
  private static final String DEFINITION =
      """
      WITH RECURSIVE root AS (
        SELECT c.* FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
        WHERE n.nspname = ?::name AND c.relname = ?::name
      ), tree AS (
        SELECT oid FROM root
        UNION SELECT i.inhrelid FROM tree JOIN pg_inherits i ON i.inhparent = tree.oid
        WHERE (SELECT relkind FROM root) = 'p'
      ), member AS (
        SELECT c.oid, c.relname, c.relkind, c.relpersistence, c.relreplident, c.relfilenode,
          i.indimmediate, ARRAY(
            SELECT attname::text FROM pg_attribute WHERE attrelid = c.oid
              AND attnum = ANY ((i.indkey::int2[])[0:i.indnkeyatts - 1]) ORDER BY 1) AS key
        FROM tree JOIN pg_class c USING (oid)
        LEFT JOIN pg_index i ON i.indrelid = c.oid
          AND CASE c.relreplident WHEN 'i' THEN i.indisreplident ELSE i.indisprimary END
      ), self AS (SELECT member.* FROM member JOIN root USING (oid))
      SELECT self.oid, self.relkind, self.relfilenode, self.key, root.relnatts,
        self.indimmediate IS FALSE AS deferrable_key,
        EXISTS (SELECT FROM member WHERE relreplident = 'f') AS full_identity,
        (SELECT min(relname::text) FROM member
          WHERE relkind NOT IN ('r', 'p') OR relpersistence <> 'p') AS unlogged,
        (SELECT min(relname::text) FROM member
          WHERE self.key <> '{}' AND (relreplident = 'n' OR key <> self.key)) AS unidentified,
        ARRAY(SELECT oid || ' ' || relfilenode FROM member
          WHERE relkind = 'r' AND oid <> self.oid) AS partitions,
        (SELECT coalesce(string_agg(concat_ws(' ', p.oid, r.oid, pubinsert, pubupdate, pubdelete,
            pubtruncate, pubviaroot, %s), ',' ORDER BY p.oid), '')
          FROM pg_publication p
          LEFT JOIN pg_publication_rel r ON r.prpubid = p.oid AND r.prrelid = self.oid
          WHERE p.pubname::text = ANY (string_to_array(?, E'\\n'))) AS publications,
        a.columns_version, a.numbers, a.names, a.types, a.modifiers, a.generated, a.backfilled
      FROM self, root, LATERAL (
        SELECT md5(string_agg(xmin::text, ',' ORDER BY attnum)) AS columns_version,
          array_agg(attnum::int4 ORDER BY attnum) AS numbers,
          array_agg(attname::text ORDER BY attnum) AS names,
          array_agg(atttypid::int4 ORDER BY attnum) AS types,
          array_agg(atttypmod ORDER BY attnum) AS modifiers,
          array_agg(attgenerated <> '' ORDER BY attnum) AS generated,
          array_agg(EXISTS (
            SELECT FROM tree JOIN pg_attribute m ON m.attrelid = tree.oid
            WHERE m.attname = c.attname AND m.atthasmissing) ORDER BY attnum) AS backfilled
        FROM pg_attribute c WHERE attrelid = root.oid AND attnum > 0 AND NOT attisdropped) a""";

  /** Since PostgreSQL 15, a table can also be published through its schema. */
  private static final String SCHEMA_MEMBERSHIP =
      "(SELECT oid FROM pg_publication_namespace WHERE pnpubid = p.oid"
          + " AND pnnspid = root.relnamespace)";

  /** A partition that was never rewritten and has no pages cannot have brought rows with it. */
  private static final String IS_EMPTY =
      "SELECT relfilenode = oid AND pg_relation_size(oid) = 0 FROM pg_class WHERE oid = ?::oid";

  private final PostgresReplicationSession session;
  private final String publications;
  private final String definitionQuery;

  SourceCatalog(PostgresReplicationSession session, List<String> publications) {
    this.session = session;
    this.publications = String.join("\n", publications);
    this.definitionQuery =
        DEFINITION.formatted(session.version() >= 15 ? SCHEMA_MEMBERSHIP : "NULL");
  }

  /** Returns a table's name as messages show it. */
  static String displayName(SourceTable table) {
    return SqlText.readable(table.schema()) + "." + SqlText.readable(table.name());
  }

  /** Returns a table's name for SQL, without the tables that inherit from it. */
  static String sqlName(SourceTable table, TableDefinition definition) {
    return (definition.partitioned() ? "" : "ONLY ")
        + SqlText.name(table.schema())
        + "."
        + SqlText.name(table.name());
  }

  /** Returns a table's definition, which may have a problem; empty if there is no such table. */
  Optional<TableDefinition> find(SourceTable table) {
    return session
        .query(definitionQuery, this::definition, table.schema(), table.name(), publications)
        .stream()
        .findFirst();
  }

  /**
   * Returns the definition of a table that can be replicated.
   *
   * @throws WeirException TABLE_NOT_FOUND, INVALID_RESOURCE
   */
  TableDefinition load(SourceTable table) {
    TableDefinition definition =
        find(table)
            .orElseThrow(
                () ->
                    new WeirException(
                        ErrorCode.TABLE_NOT_FOUND,
                        "the table " + displayName(table) + " does not exist in PostgreSQL",
                        "Create the table, or remove it from the Stream."));
    if (definition.problem() != null) {
      throw new WeirException(
          ErrorCode.INVALID_RESOURCE,
          "the table " + displayName(table) + " cannot be replicated: " + definition.problem(),
          "Alter the table in PostgreSQL, or remove it from the Stream.");
    }
    return definition;
  }

  /** Returns why the table must be copied to get from one definition to the other, if it must. */
  Optional<String> findCopyReason(TableDefinition earlier, TableDefinition current) {
    return current
        .findCopyReason(earlier)
        .or(
            () ->
                current.partitionFileNodes().keySet().stream()
                    .filter(oid -> !earlier.partitionFileNodes().containsKey(oid) && !isEmpty(oid))
                    .findAny()
                    .map(oid -> "it has a new partition with rows"));
  }

  private boolean isEmpty(long oid) {
    return session.query(IS_EMPTY, row -> row.getBoolean(1), Long.toString(oid)).contains(true);
  }

  private TableDefinition definition(ResultSet row) throws SQLException {
    List<Object> names = elements(row, "names");
    List<Object> numbers = elements(row, "numbers");
    List<Object> types = elements(row, "types");
    List<Object> modifiers = elements(row, "modifiers");
    List<Object> generated = elements(row, "generated");
    List<Object> backfilled = elements(row, "backfilled");
    List<Object> keyNames = elements(row, "key");
    List<Column> columns = new ArrayList<>();
    List<Integer> key = new ArrayList<>();
    List<String> generatedNames = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      String name = (String) names.get(i);
      if ((Boolean) generated.get(i)) {
        generatedNames.add(name);
        continue;
      }
      int number = (Integer) numbers.get(i);
      columns.add(
          new Column(
              number,
              name,
              (Integer) types.get(i),
              (Integer) modifiers.get(i),
              (Boolean) backfilled.get(i)));
      if (keyNames.contains(name)) {
        key.add(number);
      }
    }
    Map<Long, Long> partitions = new HashMap<>();
    for (Object partition : elements(row, "partitions")) {
      String[] parts = partition.toString().split(" ", 2);
      partitions.put(Long.valueOf(parts[0]), Long.valueOf(parts[1]));
    }
    return new TableDefinition(
        row.getLong("oid"),
        row.getString("relkind").equals("p"),
        row.getLong("relfilenode"),
        partitions,
        row.getString("publications"),
        row.getInt("relnatts"),
        String.valueOf(row.getString("columns_version")),
        columns,
        key,
        generatedNames,
        columns.isEmpty() ? "it has no columns" : problem(row, keyNames, generatedNames));
  }

  /** Publishing a table with most of these problems would make its UPDATE statements fail. */
  private @Nullable String problem(ResultSet row, List<Object> key, List<String> generated)
      throws SQLException {
    if (row.getString("unlogged") != null) {
      return row.getString("unlogged") + " is not a logged table";
    }
    if (row.getBoolean("deferrable_key")) {
      return "its primary key is deferrable";
    }
    if (row.getString("unidentified") != null) {
      return "the replica identity of " + row.getString("unidentified") + " is not the table's key";
    }
    if (generated.stream().anyMatch(key::contains)) {
      return "its key contains a generated column";
    }
    if (session.version() >= 18
        && row.getBoolean("full_identity")
        && !key.isEmpty()
        && !generated.isEmpty()) {
      return "it has both REPLICA IDENTITY FULL and a generated column";
    }
    return null;
  }

  private static List<Object> elements(ResultSet row, String column) throws SQLException {
    Array array = row.getArray(column);
    return array == null ? List.of() : List.of((Object[]) array.getArray());
  }
}
