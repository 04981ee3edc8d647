package dev.weir.engine.write;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.error.ErrorCode;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests tables that have no primary key. */
class KeylessTablesIT {
  @TempDir Path folder;

  @Test
  void shouldCreateATableWithoutAKeyFromAFileOnlyOnRequest() throws Exception {
    try (TestingStatements db = new TestingStatements(folder)) {
      String copy =
          "COPY t FROM '" + Files.writeString(db.imports().resolve("n.csv"), "n\n1\n1\n") + "'";
      WeirExceptionAssert.by(() -> db.run(copy)).has(ErrorCode.TABLE_NOT_FOUND).hints("IF_EXISTS");

      db.run(copy + " (IF_EXISTS fail)");
      db.run(copy);
      assertThat(db.rows("SELECT count(*), sum(n) FROM t")).containsExactly("4,4");

      assertThat(db.warningsOf(copy + " (IF_EXISTS replace)"))
          .singleElement()
          .asString()
          .contains("no primary key");
      assertThat(db.rows("SELECT count(*) FROM t")).containsExactly("2");
    }
  }

  @Test
  void shouldCreateAndChangeTablesWithoutAKey() throws Exception {
    try (TestingStatements db = new TestingStatements(folder)) {
      db.run("CREATE TABLE log (level INTEGER, line VARCHAR) ORDER BY (level)");
      db.run("INSERT INTO log VALUES (1, 'a'), (1, 'a'), (NULL, 'b'), (2, 'c')");
      db.run("CREATE TABLE copy AS SELECT * FROM log");
      db.run("UPDATE copy SET line = 'z' WHERE level = 1");
      db.run("DELETE FROM copy WHERE level IS NULL");

      assertThat(db.table("copy").schema().identifierFieldIds()).isEmpty();
      assertThat(db.rows("SELECT * FROM copy ORDER BY ALL")).containsExactly("1,z", "1,z", "2,c");
      assertThat(db.run("SHOW CREATE TABLE log").rows().toString())
          .contains("ORDER BY (level)")
          .doesNotContain("PRIMARY KEY");
    }
  }
}
