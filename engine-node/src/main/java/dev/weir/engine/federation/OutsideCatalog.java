package dev.weir.engine.federation;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedOutsideTable;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.iceberg.types.Types.NestedField;
import org.jspecify.annotations.Nullable;

/**
 * What a database outside has.
 *
 * @param server what it says that it is
 * @param tables by their names there
 */
public record OutsideCatalog(String server, Map<TableName, TableColumns> tables) {
  /** More would make the catalog hard to use; the connection can name schemas. */
  static final int TABLES_MAX = 2_000;

  /**
   * A table's name there.
   *
   * @param schema that it is in
   */
  public record TableName(String schema, String table) {
    /** The name of a table of the catalog in its database. */
    public static TableName of(ResolvedOutsideTable table) {
      return new TableName(table.outsideSchema(), table.name().name());
    }
  }

  /**
   * Refuses what is too much for the catalog.
   *
   * @throws WeirException INVALID_RESOURCE
   */
  public void requireFew(ConnectionSettings settings) {
    if (tables.size() > TABLES_MAX) {
      throw new WeirException(
          ErrorCode.INVALID_RESOURCE,
          "the database of the connection "
              + settings.name()
              + " has more than "
              + TABLES_MAX
              + " tables that its user may read",
          "Name the schemas that are wanted, or give the user fewer rights.");
    }
  }

  /** Asks for all tables that the user of the connection may read, at most one more than may be. */
  public static OutsideCatalog read(ConnectionSettings settings, OutsideSession session)
      throws SQLException {
    return new OutsideCatalog(session.version(), readTables(settings, session, null));
  }

  /** The current columns of one table; empty if it no longer exists or may not be read. */
  public static Optional<TableColumns> findColumns(
      ConnectionSettings settings, OutsideSession session, TableName table) throws SQLException {
    return Optional.ofNullable(readTables(settings, session, table).get(table));
  }

  private static Map<TableName, TableColumns> readTables(
      ConnectionSettings settings, OutsideSession session, @Nullable TableName only)
      throws SQLException {
    DatabaseDialect dialect = settings.type().dialect();
    Map<TableName, List<NestedField>> columns = new LinkedHashMap<>();
    Map<TableName, List<String>> types = new HashMap<>();
    ResultSet rows = session.query(dialect.columns(settings, only));
    while (rows.next() && columns.size() <= TABLES_MAX) {
      TableName name = new TableName(rows.getString(1), rows.getString(2));
      if (!settings.schemas().isEmpty() && !settings.schemas().contains(name.schema())) {
        continue;
      }
      List<NestedField> fields = columns.computeIfAbsent(name, unseen -> new ArrayList<>());
      // Two ids each: a list has one for what is in it.
      int id = 2 * fields.size() + 1;
      String type = rows.getString(4).replaceAll("\\R", " ");
      types.computeIfAbsent(name, unseen -> new ArrayList<>()).add(type);
      int scale = dialect.scale(session, type, rows.getInt(6));
      fields.add(
          NestedField.builder()
              .withId(id)
              .withName(rows.getString(3))
              // Whatever it says today: a condition that rules out NULL must hold tomorrow, too.
              .isOptional(true)
              .ofType(dialect.type(type, rows.getInt(5), scale, id + 1))
              .withDoc(rows.getString(7))
              .build());
    }
    Map<TableName, TableColumns> tables = new LinkedHashMap<>();
    columns.forEach((name, fields) -> tables.put(name, TableColumns.of(fields, types.get(name))));
    return tables;
  }
}
