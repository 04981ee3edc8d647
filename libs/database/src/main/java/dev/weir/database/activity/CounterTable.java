package dev.weir.database.activity;

import dev.weir.database.jdbc.JdbcStatements;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** A table whose rows add up counters by a key. */
record CounterTable(String name, List<String> key, List<String> counters) {
  /** Adds to a row, which is created if necessary. A concurrent creation causes ALREADY_EXISTS. */
  void add(Connection connection, List<?> keyValues, List<Long> increments) throws SQLException {
    Object[] values = Stream.concat(increments.stream(), keyValues.stream()).toArray();
    String update =
        "UPDATE %s SET %s WHERE %s"
            .formatted(
                name,
                String.join(
                    ", ",
                    counters.stream().map(column -> column + " = " + column + " + ?").toList()),
                String.join(" AND ", key.stream().map(column -> column + " = ?").toList()));
    if (JdbcStatements.update(connection, update, values) == 0) {
      JdbcStatements.update(
          connection,
          "INSERT INTO %s (%s, %s) VALUES (%s)"
              .formatted(
                  name,
                  String.join(", ", counters),
                  String.join(", ", key),
                  String.join(", ", Collections.nCopies(values.length, "?"))),
          values);
    }
  }
}
