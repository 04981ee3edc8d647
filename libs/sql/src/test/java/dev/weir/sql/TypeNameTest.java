package dev.weir.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.sql.TypeName.Member;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TypeNameTest {
  @Test
  void shouldParseNestedTypesInBothModes() {
    String name = "STRUCT(\"a, b\" DECIMAL(12,2)[3], m MAP(VARCHAR, ENUM('x', 'y'')')))[]";

    TypeName list = TypeName.parse(name);

    assertThat(list).isEqualTo(TypeName.parseLenient(name));
    assertThat(list.kind()).isEqualTo("LIST");
    TypeName struct = list.member(0);
    assertThat(struct.members()).map(Member::name).containsExactly("a, b", "m");
    assertThat(struct.member(0).numbers()).containsExactly(3);
    assertThat(struct.member(0).member(0))
        .isEqualTo(new TypeName("DECIMAL(12,2)", "DECIMAL", List.of(12, 2), List.of()));
    assertThat(struct.member(1).member(1).name()).isEqualTo("ENUM('x', 'y'')')");
  }

  @Test
  void shouldReadTheStandardSpellingOfAList() {
    assertThat(TypeName.parse("DECIMAL(9,2) array")).isEqualTo(TypeName.parse("DECIMAL(9,2)[]"));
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
    assertThat(TypeName.parseLenient("GEOMETRY('OGC:CRS84')[]").member(0).kind())
        .isEqualTo("GEOMETRY");
    assertThat(TypeName.parseLenient("\"NULL\"").name()).isEqualTo("NULL");
    assertThat(TypeName.parseLenient("STRUCT(INTEGER, DECIMAL(2,1))").members())
        .map(Member::name)
        .containsExactly("", "");
    assertThat(TypeName.parseLenient("NEW <type>").kind()).isEqualTo("NEW <type>");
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
    assertThatThrownBy(() -> TypeName.parse(name)).isInstanceOf(SqlSyntaxException.class);
  }

  @Test
  void shouldLimitNesting() {
    assertThatThrownBy(() -> TypeName.parse("STRUCT(a ".repeat(100_000)))
        .hasMessageContaining("32");
    assertThatThrownBy(() -> TypeName.parse("INT" + "[]".repeat(100_000)))
        .hasMessageContaining("64");
  }
}
