package dev.weir.engine.protocol.flight;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.Scopes;
import dev.weir.engine.analyzer.resolve.Spellings;
import dev.weir.engine.load.upload.CopyStatement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandStatementIngest;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandStatementIngest.TableDefinitionOptions;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandStatementIngest.TableDefinitionOptions.TableExistsOption;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandStatementIngest.TableDefinitionOptions.TableNotExistOption;

/**
 * Translates a Flight SQL bulk ingest into a COPY statement. The protocol cannot specify a primary
 * key, so a table created by an ingest gets a generated row number column, which later ingests may
 * omit. Stateless.
 */
final class BulkIngest {
  /** Name of the generated key column of a table created without a primary key. */
  static final String ROW_ID = "row_id";

  private final RelationCatalog catalog;

  BulkIngest(RelationCatalog catalog) {
    this.catalog = catalog;
  }

  /**
   * Returns the COPY statement that loads a file of the ingested rows.
   *
   * @param schema the session's namespace; empty for the default
   * @param columns names of the columns that the client sends
   * @throws WeirException ALREADY_EXISTS, TABLE_NOT_FOUND, STATEMENT_NOT_SUPPORTED
   */
  CopyStatement copy(
      CommandStatementIngest command, Caller caller, String schema, List<String> columns) {
    requireSupported(command);
    TableDefinitionOptions definition = command.getTableDefinitionOptions();
    String namespace =
        command.getTemporary()
            ? Scopes.TEMPORARY
            : command.hasSchema() ? command.getSchema() : schema;
    // As in SQL, the table name may include the namespace.
    boolean qualified = !command.hasSchema() && command.getTable().contains(".");
    String table =
        qualified
            ? command.getTable()
            : (namespace.isEmpty() ? "default" : namespace) + "." + command.getTable();
    Optional<CatalogRelation> target =
        Spellings.closest(
                table, catalog.relations(caller), each -> each.namespace() + "." + each.name())
            .stream()
            .findFirst();
    if (target.isEmpty()
        && definition.getIfNotExist() == TableNotExistOption.TABLE_NOT_EXIST_OPTION_FAIL) {
      throw new WeirException(
          ErrorCode.TABLE_NOT_FOUND,
          "table " + table + " does not exist",
          "Use the ingest mode 'create' to create the table.");
    }
    TableExistsOption existing = definition.getIfExists();
    if (target.isPresent() && modeName(existing).equals("fail")) {
      throw new WeirException(
          ErrorCode.ALREADY_EXISTS,
          "table " + table + " already exists",
          "Use the ingest mode append or replace, or choose another table name.");
    }
    Map<String, List<String>> options = new HashMap<>();
    List<String> key = target.map(relation -> relation.primaryKey().get()).orElse(List.of());
    options.put("if_exists", List.of(modeName(existing)));
    boolean appends =
        target.isPresent() && existing == TableExistsOption.TABLE_EXISTS_OPTION_APPEND;
    if (!appends) {
      boolean keyPresent = !key.isEmpty() && key.stream().allMatch(name -> contains(columns, name));
      key = keyPresent ? key : List.of(ROW_ID);
      options.put("primary_key", List.of(String.join(",", key)));
    }
    if (key.equals(List.of(ROW_ID)) && !contains(columns, ROW_ID)) {
      options.put("generate_key", List.of(ROW_ID));
    }
    command.getOptionsMap().forEach((name, value) -> options.put(name, List.of(value)));
    return CopyStatement.of(table, "parquet", options);
  }

  private static void requireSupported(CommandStatementIngest command) {
    if (command.getTemporary() && (command.hasSchema() || command.getTable().contains("."))) {
      throw notSupported("a temporary table cannot be in a namespace", "Omit the namespace.");
    }

    if (command.hasCatalog() && !command.getCatalog().equals(FlightMetadataCalls.CATALOG)) {
      throw notSupported(
          "catalog " + command.getCatalog() + " does not exist",
          "Omit the catalog, or use the catalog named 'weir'.");
    }
  }

  private static WeirException notSupported(String message, String hint) {
    return new WeirException(ErrorCode.STATEMENT_NOT_SUPPORTED, message, hint);
  }

  private static boolean contains(List<String> columns, String name) {
    return columns.stream().anyMatch(column -> column.equalsIgnoreCase(name));
  }

  private static String modeName(TableExistsOption existing) {
    return switch (existing) {
      case TABLE_EXISTS_OPTION_APPEND -> "append";
      case TABLE_EXISTS_OPTION_REPLACE -> "replace";
      default -> "fail";
    };
  }
}
