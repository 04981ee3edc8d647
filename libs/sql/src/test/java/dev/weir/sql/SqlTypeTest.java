package dev.weir.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.sql.SqlType.Member;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SqlTypeTest {
  @Test
  void shouldParseNestedTypesInBothModes() {
    String name = "STRUCT(\"a, b\" DECIMAL(12,2)[3], m MAP(VARCHAR, ENUM('x', 'y'')')))[]";

    SqlType list = SqlType.parse(name);

    assertThat(list).isEqualTo(SqlType.parseLenient(name));
    assertThat(list.kind()).isEqualTo("LIST");
    SqlType struct = list.member(0);
    assertThat(struct.members()).map(Member::name).containsExactly("a, b", "m");
    assertThat(struct.member(0).numbers()).containsExactly(3);
    assertThat(struct.member(0).member(0))
        .isEqualTo(new SqlType("DECIMAL(12,2)", "DECIMAL", List.of(12, 2), List.of()));
    assertThat(struct.member(1).member(1).name()).isEqualTo("ENUM('x', 'y'')')");
  }

  @Test
  void shouldFindTheEndOfATypeInAStatement() {
    String sql = "at timestamp(3) /* UTC */ with  time zone NOT NULL";

    TokenCursor tokens = new TokenCursor(sql).fork(1);

    assertThat(tokens.type().kind()).isEqualTo("TIMESTAMP WITH TIME ZONE");
    assertThat(sql.substring(tokens.previous().end())).isEqualTo(" NOT NULL");
  }

  @Test
  void shouldRetainUnknownTypesThatTheEnginePrints() {
    assertThat(SqlType.parseLenient("GEOMETRY('OGC:CRS84')[]").member(0).kind())
        .isEqualTo("GEOMETRY");
    assertThat(SqlType.parseLenient("\"NULL\"").name()).isEqualTo("NULL");
    assertThat(SqlType.parseLenient("STRUCT(INTEGER, DECIMAL(2,1))").members())
        .map(Member::name)
        .containsExactly("", "");
    assertThat(SqlType.parseLenient("NEW <type>").kind()).isEqualTo("NEW <type>");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "INT x",
        "VARCHAR(a)",
        "STRUCT",
        "STRUCT(a)",
        "MAP(INT)",
        "INT[",
        "ENUM(1)",
        "\"INT"
      })
  void shouldRejectMalformedDeclarations(String name) {
    assertThatThrownBy(() -> SqlType.parse(name)).isInstanceOf(SqlSyntaxException.class);
  }

  @Test
  void shouldLimitNesting() {
    assertThatThrownBy(() -> SqlType.parse("STRUCT(a ".repeat(100_000))).hasMessageContaining("32");
    assertThatThrownBy(() -> SqlType.parse("INT" + "[]".repeat(100_000)))
        .hasMessageContaining("64");
  }
}
