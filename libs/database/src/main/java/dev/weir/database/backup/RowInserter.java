package dev.weir.database.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.database.backup.TableLayout.Column;
import dev.weir.database.jdbc.DatabaseKind;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Inserts the rows of a dump in batches, within the caller's transaction. Rows of tables that the
 * schema lacks are skipped. Single-use.
 */
final class RowInserter implements DatabaseDump.RowConsumer, AutoCloseable {
  private static final int BATCH_ROWS_MAX = 1_000;
  private static final long BATCH_CHARACTERS_MAX = 4 << 20;

  private final Connection connection;
  private final Map<String, TableLayout> tables;
  private String currentTable = "";
  private @Nullable PreparedStatement insert;
  private int batchRows;
  private long batchCharacters;

  RowInserter(Connection connection) throws SQLException {
    this.connection = connection;
    this.tables = TableLayout.list(connection);
  }

  @Override
  public void accept(String table, ObjectNode row) throws SQLException {
    TableLayout layout = tables.get(table);
    if (layout == null) {
      return;
    }
    List<Column> columns = layout.columns();
    if (insert == null || !table.equals(currentTable)) {
      flush();
      close();
      currentTable = table;
      insert =
          connection.prepareStatement(
              "INSERT INTO %s (%s) VALUES (%s)"
                  .formatted(
                      layout.sql(),
                      columns.stream().map(Column::sql).collect(Collectors.joining(", ")),
                      String.join(", ", Collections.nCopies(columns.size(), "?"))));
    }
    for (int i = 0; i < columns.size(); i++) {
      JsonNode value = row.path(columns.get(i).name());
      batchCharacters += value.isTextual() ? value.textValue().length() : 0;
      bind(insert, i + 1, columns.get(i).type(), value);
    }
    insert.addBatch();
    if (++batchRows >= BATCH_ROWS_MAX || batchCharacters >= BATCH_CHARACTERS_MAX) {
      flush();
    }
  }

  private static void bind(PreparedStatement insert, int index, int type, JsonNode value)
      throws SQLException {
    if (value.isNull() || value.isMissingNode()) {
      insert.setNull(index, type);
      return;
    }
    switch (type) {
      case Types.SMALLINT, Types.INTEGER, Types.BIGINT -> insert.setLong(index, value.asLong());
      case Types.FLOAT, Types.DOUBLE -> insert.setDouble(index, value.asDouble());
      case Types.BOOLEAN, Types.BIT -> insert.setBoolean(index, value.asBoolean());
      case Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB ->
          insert.setBytes(index, Base64.getDecoder().decode(value.asText()));
      default -> insert.setString(index, value.asText());
    }
  }

  private void flush() throws SQLException {
    if (insert != null && batchRows > 0) {
      insert.executeBatch();
    }
    batchRows = 0;
    batchCharacters = 0;
  }

  /**
   * Inserts the remaining rows, and makes identity columns continue after the inserted values. Call
   * it last, because H2 commits the transaction when a table is altered.
   */
  void finish(DatabaseKind kind) throws SQLException {
    flush();
    if (kind == DatabaseKind.MYSQL) {
      return; // AUTO_INCREMENT follows inserted values
    }
    for (TableLayout table : tables.values()) {
      for (Column column : table.columns().stream().filter(Column::identity).toList()) {
        long last =
            TableLayout.number(connection, "SELECT MAX(" + column.sql() + ") FROM " + table.sql());
        try (Statement statement = connection.createStatement()) {
          statement.execute(
              "ALTER TABLE %s ALTER COLUMN %s RESTART WITH %s"
                  .formatted(table.sql(), column.sql(), last + 1));
        }
      }
    }
  }

  @Override
  public void close() throws SQLException {
    if (insert != null) {
      insert.close();
    }
  }
}
