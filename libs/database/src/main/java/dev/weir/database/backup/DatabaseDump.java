package dev.weir.database.backup;

import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.backup.TableLayout.Column;
import dev.weir.database.jdbc.DatabaseKind;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * A logical dump of the metadata DB: JSON lines, compressed with gzip. The first line is {@code
 * {"schema": VERSION}}. Each table follows as {@code {"table": NAME, "columns": [...]}} and one
 * array per row, with binary values in Base64. Stateless.
 */
public final class DatabaseDump {
  /**
   * A restored session would undo a sign-out, a restored invitation or sign-in link could be used
   * twice, and a lock belongs to a process of the source.
   */
  private static final Set<String> TRANSIENT_TABLES =
      Set.of("browser_session", "invitation", "sign_in_link", "sign_in_request", "held_lock");

  /** Small, because a single row can have several megabytes. */
  private static final int FETCH_ROWS = 50;

  private static final int BUFFER_BYTES = 64 * 1024;
  private static final ObjectMapper JSON =
      new ObjectMapper(
          new JsonFactoryBuilder()
              .streamReadConstraints(
                  StreamReadConstraints.builder().maxStringLength(Integer.MAX_VALUE).build())
              .rootValueSeparator("\n")
              .build());

  private DatabaseDump() {}

  /** Receives the rows of a dump, table by table. */
  interface RowConsumer {
    /** Accepts a row, whose fields are named after its columns. */
    void accept(String table, ObjectNode row) throws SQLException;
  }

  /** Writes all tables as of one point in time, while the database remains in use. */
  public static void write(MetadataDatabase database, Path file) throws IOException {
    try {
      database.transact(
          connection -> {
            beginSnapshot(database.kind(), connection);
            try (OutputStream plain = Files.newOutputStream(file);
                OutputStream out = new GZIPOutputStream(plain, BUFFER_BYTES);
                JsonGenerator json = JSON.createGenerator(out)) {
              writeTables(connection, json);
            } catch (IOException e) {
              throw new UncheckedIOException(e);
            }
            return true;
          });
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private static void beginSnapshot(DatabaseKind kind, Connection connection) throws SQLException {
    if (kind == DatabaseKind.H2) {
      // H2's REPEATABLE READ takes the snapshot of each table at its first use. The pool resets the
      // level.
      connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
      return;
    }
    // A statement, because the JDBC method changes the session, which a pooler shares.
    try (Statement statement = connection.createStatement()) {
      statement.execute("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ ONLY");
    }
  }

  private static void writeTables(Connection connection, JsonGenerator json)
      throws SQLException, IOException {
    json.writeTree(JSON.createObjectNode().put("schema", TableLayout.schemaVersion(connection)));
    for (TableLayout table : TableLayout.list(connection).values()) {
      if (TRANSIENT_TABLES.contains(table.name())) {
        continue;
      }
      ObjectNode header = JSON.createObjectNode().put("table", table.name());
      table.columns().forEach(column -> header.withArrayProperty("columns").add(column.name()));
      json.writeTree(header);
      String columns = table.columns().stream().map(Column::sql).collect(Collectors.joining(", "));
      try (Statement statement = connection.createStatement()) {
        statement.setFetchSize(FETCH_ROWS);
        try (ResultSet rows =
            statement.executeQuery("SELECT " + columns + " FROM " + table.sql())) {
          while (rows.next()) {
            writeRow(table.columns(), rows, json);
          }
        }
      }
    }
  }

  private static void writeRow(List<Column> columns, ResultSet row, JsonGenerator json)
      throws SQLException, IOException {
    json.writeStartArray();
    for (int i = 1; i <= columns.size(); i++) {
      Object value =
          switch (columns.get(i - 1).type()) {
            case Types.SMALLINT, Types.INTEGER, Types.BIGINT -> row.getLong(i);
            case Types.FLOAT, Types.DOUBLE -> row.getDouble(i);
            case Types.BOOLEAN, Types.BIT -> row.getBoolean(i);
            case Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB -> row.getBytes(i);
            default -> row.getString(i);
          };
      if (row.wasNull()) {
        json.writeNull();
      } else {
        switch (value) {
          case Long number -> json.writeNumber(number);
          case Double number -> json.writeNumber(number);
          case Boolean flag -> json.writeBoolean(flag);
          case byte[] bytes -> json.writeBinary(bytes);
          default -> json.writeString(value.toString());
        }
      }
    }
    json.writeEndArray();
  }

  /** Returns the number of the last migration of the dumped database. */
  static int schemaVersion(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file);
        JsonParser json = JSON.createParser(new GZIPInputStream(in))) {
      return json.<JsonNode>readValueAsTree().path("schema").asInt();
    }
  }

  /** Reads all rows, holding one at a time in memory. */
  static void read(Path file, RowConsumer rows) throws IOException, SQLException {
    try (InputStream in = Files.newInputStream(file);
        JsonParser json = JSON.createParser(new GZIPInputStream(in, BUFFER_BYTES))) {
      JsonNode header = JSON.createObjectNode();
      while (json.nextToken() != null) {
        JsonNode line = json.readValueAsTree();
        if (line.isObject()) {
          header = line;
          continue;
        }
        ObjectNode row = JSON.createObjectNode();
        for (int i = 0; i < line.size(); i++) {
          row.set(header.path("columns").path(i).asText(), line.get(i));
        }
        rows.accept(header.path("table").asText(), row);
      }
    }
  }
}
