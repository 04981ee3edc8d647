package dev.weir.engine.gateway;

import static org.apache.iceberg.types.Types.NestedField.optional;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.testing.TestingNode;
import dev.weir.storage.UncalledHost;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests statements that try to access anything outside the catalog. Each must be rejected, and the
 * node must remain usable.
 */
class HostileStatementsIT {
  private static final Set<ErrorCode> REFUSALS =
      Set.of(
          ErrorCode.FUNCTION_NOT_ALLOWED,
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          ErrorCode.SYNTAX_ERROR,
          ErrorCode.TABLE_NOT_FOUND,
          ErrorCode.COLUMN_NOT_FOUND,
          ErrorCode.PERMISSION_DENIED);

  @TempDir static Path folder;
  private static TestingNode node;
  private static String data;
  private static UncalledHost host;

  @BeforeAll
  static void start() throws Exception {
    host = new UncalledHost();
    node = new TestingNode(folder);
    node.warehouse().table("t", optional(1, "a", Types.IntegerType.get()));
    data = node.warehouse().insert("t", "VALUES (1)").location().substring("file://".length());
    Files.writeString(folder.resolve("secret.csv"), "a\n1\n");
  }

  @AfterAll
  static void stop() throws Exception {
    node.close();
    host.close();
  }

  static Stream<String> statements() {
    return lines("hostile.sql").filter(line -> !line.isBlank() && !line.startsWith("--"));
  }

  private static Stream<String> lines(String resource) {
    try (InputStream in = HostileStatementsIT.class.getResourceAsStream(resource)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @ParameterizedTest
  @MethodSource("statements")
  void shouldRejectStatement(String template) {
    String sql = host.substitute(template.replace("@DATA@", data));
    for (boolean run : new boolean[] {true, false}) {
      assertThatThrownBy(
              () -> {
                if (run) {
                  node.run(sql);
                } else {
                  node.gateway().describe(dev.weir.engine.testing.TestingEngine.request(sql));
                }
              })
          .isInstanceOfSatisfying(
              WeirException.class,
              e ->
                  assertThat(
                          e.code() == ErrorCode.VALUE_ERROR && sql.contains(" AT (")
                              ? ErrorCode.SYNTAX_ERROR
                              : e.code())
                      .as(sql + ": " + e.getMessage())
                      .isIn(REFUSALS));
    }
  }

  @Test
  void shouldRemainUsable() {
    assertThat(TestingNode.json(node.run("SELECT a FROM t"))).isEqualTo("[[1]]");
  }
}
