package dev.weir.engine.protocol.flight;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Caller;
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
 * Makes a COPY of a client's wish to put rows into a table. Clients cannot say what the primary key
 * is, so a table that is made for them numbers its rows, in a column that they may leave out ever
 * after. Stateless.
 */
final class BulkIngest {
  /** The key of a table whose maker has named none. */
  static final String ROW_ID = "row_id";

  private final RelationCatalog catalog;

  BulkIngest(RelationCatalog catalog) {
    this.catalog = catalog;
  }

  /**
   * The COPY for a file with the rows.
   *
   * @param schema of the session; empty: the default
   * @param columns names of those that are sent
   * @throws WeirException ALREADY_EXISTS, TABLE_NOT_FOUND, STATEMENT_NOT_SUPPORTED
   */
  CopyStatement copy(
      CommandStatementIngest command, Caller caller, String schema, List<String> columns) {
    requireSupported(command);
    TableDefinitionOptions wanted = command.getTableDefinitionOptions();
    String namespace = command.hasSchema() ? command.getSchema() : schema;
    // As in SQL, the name alone may say both.
    boolean qualified = !command.hasSchema() && command.getTable().contains(".");
    String table =
        qualified
            ? command.getTable()
            : (namespace.isEmpty() ? "default" : namespace) + "." + command.getTable();
    Optional<CatalogRelation> there =
        catalog.relations(caller).stream()
            .filter(each -> (each.namespace() + "." + each.name()).equalsIgnoreCase(table))
            .findFirst();
    if (there.isEmpty()
        && wanted.getIfNotExist() == TableNotExistOption.TABLE_NOT_EXIST_OPTION_FAIL) {
      throw new WeirException(
          ErrorCode.TABLE_NOT_FOUND, "there is no table " + table, "Use the mode create.");
    }
    TableExistsOption existing = wanted.getIfExists();
    if (there.isPresent() && word(existing).equals("fail")) {
      throw new WeirException(
          ErrorCode.ALREADY_EXISTS,
          "there is a table " + table,
          "Use the mode append or replace, or choose another name.");
    }
    Map<String, List<String>> options = new HashMap<>();
    List<String> key = there.map(relation -> relation.primaryKey().get()).orElse(List.of());
    options.put("if_exists", List.of(word(existing)));
    boolean appends = there.isPresent() && existing == TableExistsOption.TABLE_EXISTS_OPTION_APPEND;
    if (!appends) {
      boolean kept = !key.isEmpty() && key.stream().allMatch(name -> contains(columns, name));
      key = kept ? key : List.of(ROW_ID);
      options.put("primary_key", List.of(String.join(",", key)));
    }
    if (key.equals(List.of(ROW_ID)) && !contains(columns, ROW_ID)) {
      options.put("generate_key", List.of(ROW_ID));
    }
    command.getOptionsMap().forEach((name, value) -> options.put(name, List.of(value)));
    return CopyStatement.of(table, "parquet", options);
  }

  private static void requireSupported(CommandStatementIngest command) {
    if (command.getTemporary()) {
      throw notSupported("there are no temporary tables", "Make a table and drop it afterwards.");
    }
    if (!command.getTransactionId().isEmpty()) {
      throw notSupported(
          "there are no transactions of several statements", "Every ingest is one commit.");
    }
    if (command.hasCatalog() && !command.getCatalog().equals(CatalogCalls.CATALOG)) {
      throw notSupported(
          "there is no catalog " + command.getCatalog(), "Leave it out, or name weir.");
    }
  }

  private static WeirException notSupported(String message, String hint) {
    return new WeirException(ErrorCode.STATEMENT_NOT_SUPPORTED, message, hint);
  }

  private static boolean contains(List<String> columns, String name) {
    return columns.stream().anyMatch(column -> column.equalsIgnoreCase(name));
  }

  private static String word(TableExistsOption existing) {
    return switch (existing) {
      case TABLE_EXISTS_OPTION_APPEND -> "append";
      case TABLE_EXISTS_OPTION_REPLACE -> "replace";
      default -> "fail";
    };
  }
}
