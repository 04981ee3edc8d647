package dev.weir.engine.write.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.meta.v1.Policy;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.testing.TestingCallers;
import dev.weir.engine.write.TestingStatements;
import dev.weir.engine.write.WeirExceptionAssert;
import dev.weir.storage.iceberg.StreamStateFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which rejected rows a table retains, and who can read them. */
class RejectedRowsIT {
  private TestingStatements db;

  @BeforeEach
  void open(@TempDir Path folder) throws Exception {
    db = new TestingStatements(folder);
    db.run("CREATE TABLE t (id INTEGER PRIMARY KEY, name VARCHAR)");
  }

  @AfterEach
  void close() throws IOException {
    db.close();
  }

  /** Returns the number, position and text of each row. */
  private List<String> show(String clauses) throws InterruptedException {
    return db.run("SHOW REJECTED ROWS FROM t " + clauses).rows().stream()
        .map(row -> row.get(0) + "|" + row.get(2) + "|" + row.get(4))
        .toList();
  }

  @Test
  void shouldListTheRowsNewestFirstForCallersWithoutAPolicy() throws Exception {
    assertThat(show("")).isEmpty();
    new TestingChanges(db).malformed("line 1", "{oops").upsert(1, "a").apply();
    new TestingChanges(db).under("name = 'a'").upsert(2, "b").malformed("line 9", "[").apply();

    assertThat(show(""))
        .containsExactly(
            "3|line 9|[",
            "2|test, row 1|{\"_op\":\"upsert\",\"id\":2,\"name\":\"b\"}",
            "1|line 1|{oops");
    assertThat(show("LIMIT 1 OFFSET 2")).containsExactly("1|line 1|{oops");
    assertThat(db.run("SHOW REJECTED ROWS IN t").rows().getLast())
        .contains("VALUE_ERROR: malformed");
    assertThat(db.warningsOf("SHOW REJECTED ROWS FROM t LIMIT 1"))
        .containsExactly("2 older rows were rejected. Use OFFSET to read them.");
    WeirExceptionAssert.by(() -> show("LIMIT 1001")).has(ErrorCode.SYNTAX_ERROR);

    Policy select = Policy.newBuilder().addPrivileges(Privilege.SELECT).build();
    Caller ada = TestingCallers.user("default", "ada", "Ada");
    assertThat(db.runAs(ada, "SHOW REJECTED ROWS FROM t").rows()).hasSize(3);
    for (Policy.Builder policy :
        List.of(
            select.toBuilder().addRowFilters("id = 1"),
            select.toBuilder().putColumnMasks("name", "NULL"),
            Policy.newBuilder().addPrivileges(Privilege.INSERT))) {
      db.engine().warehouse().meta().grant("ada", "default.t", policy.build());
      WeirExceptionAssert.by(() -> db.runAs(ada, "SHOW REJECTED ROWS FROM t"))
          .has(ErrorCode.PERMISSION_DENIED);
    }
  }

  @Test
  void shouldCountAllRowsButRetainOnlyTheMostRecent() throws Exception {
    new TestingChanges(db).malformed("first", "x").apply();
    TestingChanges many = new TestingChanges(db);
    for (int i = 0; i <= RejectedRows.ROWS_MAX; i++) {
      many.malformed("line " + i, "x");
    }

    AppliedChanges applied = many.apply();

    assertThat(applied.rejectedRows()).isEqualTo(100_001);
    assertThat(applied.rejections()).hasSize(AppliedChanges.SEGMENT_REJECTIONS_MAX);
    assertThat(RejectedRows.count(db.table("t").properties())).isEqualTo(100_002);
    assertThat(StreamStateFiles.of(db.table("t").properties()).rejectedRows())
        .extracting(StreamStateFiles.Entry::rows)
        .containsExactly(100_000L);
    assertThat(show("OFFSET 99999")).containsExactly("3|line 1|x");
    assertThat(db.warningsOf("SHOW REJECTED ROWS FROM t OFFSET 99999"))
        .singleElement()
        .asString()
        .contains("retains the last 100000");
  }
}
