package dev.weir.engine.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Policy;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.query.SqlDialect;
import dev.weir.contracts.script.StatementSource;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.testing.TestingEngine;
import dev.weir.engine.testing.TestingNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the rewrites of the gateway in combination. */
class StatementRewritesIT {
  @TempDir static Path folder;
  private static TestingNode node;

  @BeforeAll
  static void start() throws IOException {
    node = TestingNode.withStatements(folder);
    node.administer("CREATE TABLE t (id INT, price DECIMAL(9, 2))");
    node.administer("INSERT INTO t VALUES (1, 2)");
    Policy.Builder writer =
        Policy.newBuilder()
            .addAllPrivileges(List.of(Privilege.SELECT, Privilege.INSERT, Privilege.UPDATE));
    node.warehouse().meta().grant(TestingEngine.ADA.principal(), "default.t", writer.build());
  }

  @AfterAll
  static void stop() throws IOException {
    node.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          DUCKDB     | SELECT pg_catalog.nextval('s'::regclass) FROM wrong
          DUCKDB     | SELECT 'é' FROM t AT (TIMESTAMP => now()~+ INTERVAL 1 HOUR)~WHERE wrong = 1
          DUCKDB     | SELECT currval('s'::regclass) FROM t AT (TIMESTAMP => now() + INTERVAL 1 HOUR), wrong
          DUCKDB     | INSERT INTO t~SELECT id, wrong FROM t AT (TIMESTAMP => now() + INTERVAL 1 HOUR)
          POSTGRESQL | SELECT id / 2 FROM public.t AT (TIMESTAMP => now() + INTERVAL '1 hour')~WHERE wrong = 1
          POSTGRESQL | SELECT nextval('public.s'::regclass)~FROM public.t x wrong
          POSTGRESQL | UPDATE public.t SET price = id / 3.0~WHERE wrong = 1
          """)
  void shouldLocateAnErrorInTheUsersText(SqlDialect dialect, String lines) {
    String sql = lines.replace('~', '\n');

    assertThatThrownBy(() -> node.run(TestingEngine.request(sql).withDialect(dialect)))
        .isInstanceOfSatisfying(
            WeirException.class,
            failure ->
                assertThat(failure.position())
                    .as(failure.getMessage())
                    .isEqualTo(new StatementSource(sql).position(sql.indexOf("wrong"), 5)));
  }

  @Test
  void shouldRetainTheQueryOfAWriteButNotItsLiteralRows() {
    SessionOpener sessions = node.node().sessions();

    assertThat(sessions.parse("SELECT id FROM t")).isSameAs(sessions.parse("SELECT id FROM t"));
    assertThat(sessions.parse("VALUES ($1)")).isSameAs(sessions.parse("VALUES ($1)"));
    assertThat(sessions.parse("VALUES (1)")).isNotSameAs(sessions.parse("VALUES (1)"));
  }
}
