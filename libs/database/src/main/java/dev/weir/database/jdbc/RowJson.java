package dev.weir.database.jdbc;

import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.json.InternalJson;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Converts a row of any table to and from a JSON object that is the same on H2 and PostgreSQL. NULL
 * columns are omitted, so a row can still be inserted after a migration has added a column.
 */
public final class RowJson {
  private static final String BINARY = "base64";
  private static final ObjectMapper JSON =
      new ObjectMapper(
          new JsonFactoryBuilder()
              .streamReadConstraints(
                  StreamReadConstraints.builder().maxStringLength(Integer.MAX_VALUE).build())
              .build());

  private RowJson() {}

  /** Returns the current row of a result. */
  public static String write(ResultSet row) throws SQLException {
    ResultSetMetaData columns = row.getMetaData();
    ObjectNode json = JSON.createObjectNode();
    for (int i = 1; i <= columns.getColumnCount(); i++) {
      String name = columns.getColumnLabel(i).toLowerCase(Locale.ROOT);
      switch (columns.getColumnType(i)) {
        case Types.SMALLINT, Types.INTEGER, Types.BIGINT -> json.put(name, row.getLong(i));
        case Types.FLOAT, Types.DOUBLE -> json.put(name, row.getDouble(i));
        case Types.BOOLEAN, Types.BIT -> json.put(name, row.getBoolean(i));
        case Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB ->
            json.putObject(name).put(BINARY, row.getBytes(i));
        default -> json.put(name, row.getString(i));
      }
      if (row.wasNull()) {
        json.remove(name);
      }
    }
    return json.toString();
  }

  public static ObjectNode parse(String row) {
    return (ObjectNode) InternalJson.readTree(JSON, row);
  }

  public static void insert(Connection connection, String table, ObjectNode row)
      throws SQLException {
    List<String> names = new ArrayList<>();
    List<Object> values = new ArrayList<>();
    for (Map.Entry<String, JsonNode> column : row.properties()) {
      names.add(column.getKey());
      values.add(value(column.getValue()));
    }
    JdbcStatements.update(
        connection,
        "INSERT INTO %s (%s) VALUES (%s)"
            .formatted(
                table,
                String.join(", ", names),
                String.join(", ", Collections.nCopies(names.size(), "?"))),
        values.toArray());
  }

  private static Object value(JsonNode value) {
    if (value.isObject()) {
      return Base64.getDecoder().decode(value.path(BINARY).asText());
    }
    if (value.isNumber()) {
      return value.numberValue();
    }
    return value.isBoolean() ? value.booleanValue() : value.asText();
  }
}
