package dev.weir.engine.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the Trino dialect without a Trino server. */
class TrinoDialectTest {
  private final TrinoDialect dialect = new TrinoDialect();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "smallint | int | \"c\"",
        "decimal(12, 2) | decimal(12, 2) | \"c\"",
        "time(9) | time | CAST(\"c\" AS time(6))",
        "time(3) with time zone | string | CAST(\"c\" AS varchar)",
        "timestamp(3) | timestamp | \"c\"",
        "timestamp(9) with time zone | timestamptz | CAST(\"c\" AS timestamp(6) with time zone)",
        "varchar(7) | string | \"c\"",
        "char(4) | string | rtrim(CAST(\"c\" AS varchar))",
        "array(integer) | list<int> | json_format(CAST(\"c\" AS json))",
        "map(varchar, row(a integer)) | string | json_format(CAST(\"c\" AS json))",
        "array(uuid) | string | json_format(CAST(transform(\"c\", v0 -> CAST(CAST(v0 AS varchar) AS json)) AS json))",
        "interval day to second | string | CAST(\"c\" AS varchar)"
      })
  void shouldMapTypes(String source, String type, String read) {
    var column = new ExternalColumn("c", dialect.mapType(source, 0, 0, 1), source);
    assertThat(column.type()).hasToString(type);
    assertThat(dialect.readExpression(column)).isEqualTo(read);
  }

  @Test
  void shouldMatchTheSameRowsAsDuckDb() {
    var ratio = new ExternalColumn("r", Types.DoubleType.get(), "double");
    assertThat(dialect.comparisonExpression(ratio, DatabaseDialect.Comparison.LESS, List.of(1.0)))
        .isEqualTo("\"r\"");
    assertThat(
            dialect.comparisonExpression(ratio, DatabaseDialect.Comparison.GREATER, List.of(1.0)))
        .isEqualTo("IF(is_nan(\"r\"), infinity(), \"r\")");
  }

  /** The stub server's response points to another host name of the local machine. */
  @Test
  void shouldNotFollowAServerToAnotherHost() throws Exception {
    assertRejected("\"nextUri\":\"http://localhost:%d/next\"", "another host: localhost");
  }

  @Test
  void shouldNeitherRequestNorFetchSpooledSegments() throws Exception {
    assertRejected(
        """
        "columns":[{"name":"n","type":"bigint","typeSignature":{"rawType":"bigint","arguments":[]}}],
        "data":{"encoding":"json","segments":[{"type":"spooled","uri":"http://localhost:%1$d/segment",
          "ackUri":"http://localhost:%1$d/ack","metadata":{"rowOffset":0,"rowsCount":1,"segmentSize":5}}]}""",
        "403");
  }

  private void assertRejected(String fields, String reason) throws Exception {
    List<String> requested = new CopyOnWriteArrayList<>();
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    int port = server.getAddress().getPort();
    server.createContext(
        "/",
        exchange -> {
          boolean spooling =
              exchange.getRequestHeaders().containsKey("X-Trino-Query-Data-Encoding");
          requested.add(exchange.getRequestURI().getPath() + (spooling ? " with spooling" : ""));
          byte[] response =
              ("{\"id\":\"q\",\"infoUri\":\"http://127.0.0.1\",\"stats\":{\"state\":\"QUEUED\"},"
                      + fields.formatted(port)
                      + "}")
                  .getBytes(StandardCharsets.UTF_8);
          exchange.getResponseHeaders().add("Content-Type", "application/json");
          exchange.sendResponseHeaders(200, response.length);
          exchange.getResponseBody().write(response);
          exchange.close();
        });
    server.start();
    ConnectionSettings settings =
        ConnectionSettings.parse(
            "lake",
            "{\"type\":\"Trino\",\"host\":\"127.0.0.1\",\"database\":\"d\",\"requireTls\":false}");
    try (Connection connection =
        dialect.open(settings, "127.0.0.1:" + port, new Properties(), null)) {
      assertThatThrownBy(() -> connection.createStatement().executeQuery("SELECT 1").next())
          .isInstanceOf(SQLException.class)
          .hasStackTraceContaining(reason);
      assertThat(requested).containsExactly("/v1/statement");
    } finally {
      server.stop(0);
    }
  }
}
