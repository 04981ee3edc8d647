package dev.weir.engine.gateway;

import static dev.weir.engine.testing.TestingEngine.request;
import static dev.weir.engine.testing.TestingEngine.uncached;
import static dev.weir.engine.testing.TestingNode.json;
import static org.apache.iceberg.types.Types.NestedField.required;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.engine.testing.TestingNode;
import java.nio.file.Path;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests describing a statement before or concurrently with running it. */
@Timeout(60)
class DescribedStatementsIT {
  @TempDir static Path folder;
  private static TestingNode node;

  @BeforeAll
  static void start() throws Exception {
    node = TestingNode.withStatements(folder);
    node.warehouse().table("t", required(1, "id", Types.LongType.get()));
    node.warehouse().insert("t", "VALUES (1::BIGINT), (2), (3)");
  }

  @AfterAll
  static void stop() throws Exception {
    node.close();
  }

  private static int connections() {
    return node.metrics().getSampleValue("weir_sql_connections").intValue();
  }

  @Test
  void shouldDescribeWithoutReadingDataFilesOrHoldingResources() {
    assertThat(node.gateway().describe(uncached("SELECT max(id) AS top FROM t")).columns())
        .containsExactly(new ResultColumn("top", "BIGINT", true));
    assertThat(connections()).isZero();
  }

  @Test
  void shouldDetermineKindWithoutResolvingNames() {
    assertThat(node.gateway().descriptor(request("SELECT * FROM nowhere")).kind())
        .isEqualTo("SELECT");
    assertThat(node.gateway().descriptor(request("DROP TABLE nowhere")).kind())
        .isEqualTo("DROP TABLE");
    assertThatThrownBy(() -> node.gateway().descriptor(request("SELEKT 1")).kind())
        .isInstanceOfSatisfying(
            WeirException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.SYNTAX_ERROR));
  }

  @Test
  void shouldSeeCommitBetweenDescribeAndRun() {
    node.warehouse().table("growing", required(1, "id", Types.LongType.get()));
    node.warehouse().insert("growing", "VALUES (1::BIGINT)");
    QueryRequest requested = request("SELECT count(*) FROM growing");
    node.gateway().describe(requested);
    node.warehouse().insert("growing", "VALUES (2::BIGINT)");
    assertThat(json(node.run(requested))).isEqualTo("[[2]]");
  }

  @Test
  void shouldReportErrorPositionInExecutedText() {
    String described = "SELECT 1 + CAST('x' || id AS INTEGER) FROM t";
    String run = "SELECT 1 +   CAST('x' || id AS INTEGER) FROM t";
    node.gateway().describe(uncached(described));
    assertThatThrownBy(() -> node.run(uncached(run)))
        .isInstanceOfSatisfying(
            WeirException.class,
            e -> {
              assertThat(e.code()).isEqualTo(ErrorCode.VALUE_ERROR);
              assertThat(e.position()).isNotNull();
              assertThat(e.position().column()).isEqualTo(14);
            });
  }
}
