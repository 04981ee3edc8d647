package dev.weir.contracts.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.error.SourcePosition;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.script.SqlScript.Statement;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SqlScriptTest {

  @Test
  void shouldRecognizeStatementsThatNeedASession() {
    assertThat(
            List.of("begin", "/* a */ START TRANSACTION", "End", "create or replace temp table t"))
        .allMatch(SqlScript::needsSession);
    assertThat(List.of("SELECT 'BEGIN'", "CREATE TABLE temp (n INT)", "-- COMMIT\nFROM t"))
        .noneMatch(SqlScript::needsSession);
  }

  @Test
  void shouldRecognizeTheEndOfATypedStatement() {
    assertThat(List.of("", "-- note\n", "SELECT 1; -- done\n")).allMatch(SqlScript::isComplete);
    assertThat(List.of("SELECT ';", "SELECT 1 -- ;\n", "SELECT 1; SELECT", "SELECT 1; /* ;"))
        .noneMatch(SqlScript::isComplete);
  }

  @Test
  void shouldSplitAtSemicolonsAndOmitCommentsBetweenStatements() {
    String script =
        """
        -- first; of all
        CREATE TABLE a (n INT);;
        /* then; /* deeper; */ */ SELECT n -- the number;
          FROM a;
        SELECT 2 -- last
        """;

    assertThat(SqlScript.split(script))
        .containsExactly(
            new Statement("CREATE TABLE a (n INT)", script.indexOf("CREATE")),
            new Statement("SELECT n -- the number;\n  FROM a", script.indexOf("SELECT n")),
            new Statement("SELECT 2", script.indexOf("SELECT 2")));
  }

  /**
   * Loads the test cases from a file that the web console's tests also read, so that the console
   * and the CLI split scripts identically.
   */
  static String[] singleStatements() throws IOException {
    Path file = Path.of("../../web/ui/src/features/console/singleStatements.json");
    return new ObjectMapper().readValue(file.toFile(), String[].class);
  }

  @ParameterizedTest
  @MethodSource("singleStatements")
  void shouldNotSplitAtQuotedOrCommentedSemicolons(String statement) {
    assertThat(SqlScript.split(statement + ";" + statement))
        .extracting(Statement::sql)
        .containsExactly(statement, statement);
  }

  @Test
  void shouldReturnNoStatementsForCommentsOnly() {
    assertThat(SqlScript.split("-- nothing\n ; /* here */")).isEmpty();
  }

  @Test
  void shouldReportPositionOfUnterminatedString() {
    assertThatThrownBy(() -> SqlScript.split("SELECT 1;\nSELECT 'a;\n"))
        .isInstanceOfSatisfying(
            WeirException.class,
            e -> assertThat(e.position()).isEqualTo(new SourcePosition(2, 8, 1)));
  }
}
