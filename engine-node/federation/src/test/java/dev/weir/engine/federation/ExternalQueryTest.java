package dev.weir.engine.federation;

import static org.apache.iceberg.types.Types.NestedField.optional;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.meta.v1.Policy;
import dev.weir.engine.analyzer.resolve.Pin;
import dev.weir.engine.analyzer.resolve.RelationName;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedExternalTable;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.iceberg.Schema;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.Test;

/** Tests the SQL that is sent to an external database. */
class ExternalQueryTest {
  private static final ConnectionSettings CRM =
      ConnectionSettings.parse(
          "crm", "{\"type\":\"PostgreSQL\",\"host\":\"h\",\"database\":\"d\"}");
  private static final Schema TABLE =
      new Schema(
          optional(1, "id", Types.LongType.get()),
          optional(3, "Full \"name\"", Types.StringType.get()),
          optional(5, "key", Types.UUIDType.get()),
          optional(7, "born", Types.DateType.get()));

  private static ExternalQuery query(Expression condition, long limit) {
    ResolvedExternalTable people =
        new ResolvedExternalTable(
            new RelationName("crm.public", "People"),
            Policy.getDefaultInstance(),
            Pin.NOW,
            TABLE,
            Map.of(),
            "");
    return ExternalQuery.of(CRM, people, TABLE.columns().subList(0, 2), condition, limit);
  }

  private static String where(Expression condition) {
    String sql = query(condition, 0).sql();
    int where = sql.indexOf(" WHERE ");
    return where < 0 ? "" : sql.substring(where + 7);
  }

  @Test
  void shouldQuoteNamesAndBindValues() {
    ExternalQuery query =
        query(
            Expressions.and(
                Expressions.greaterThan("id", 7L),
                Expressions.equal("Full \"name\"", "Robert'); DROP TABLE x")),
            10);
    assertThat(query.sql())
        .isEqualTo(
            "SELECT \"id\"::int8, \"Full \"\"name\"\"\"::text FROM \"public\".\"People\""
                + " WHERE (\"id\" > ? AND \"Full \"\"name\"\"\"::text = ?) LIMIT 10");
    assertThat(query.parameters()).isEqualTo(List.of(7L, "Robert'); DROP TABLE x"));
  }

  @Test
  void shouldCompareStringsInBinaryOrder() {
    assertThat(where(Expressions.lessThan("Full \"name\"", "m"))).endsWith("COLLATE \"C\" < ?");
    ExternalQuery prefix = query(Expressions.startsWith("Full \"name\"", "50%_|"), 0);
    assertThat(prefix.sql()).endsWith("COLLATE \"C\" LIKE ? ESCAPE '|'");
    assertThat(prefix.parameters()).isEqualTo(List.of("50|%|_||%"));
  }

  @Test
  void shouldNeverBeStricterThanTheCondition() {
    Expression known = Expressions.equal("id", 1L);
    Expression unknown = Expressions.notEqual("id", 2L);
    assertThat(where(Expressions.and(known, unknown))).isEqualTo("\"id\" = ?");
    assertThat(where(Expressions.or(known, unknown))).isEmpty();
    assertThat(where(Expressions.not(Expressions.and(known, unknown)))).isEmpty();
    assertThat(where(Expressions.equal("Full \"name\"", "a\0"))).isEmpty();
    assertThat(where(Expressions.lessThan("key", "x"))).isEmpty();
    assertThat(where(Expressions.equal("key", "no uuid"))).isEmpty();
  }

  @Test
  void shouldMatchUuidsByTheirString() {
    String text = "6f1c2d3e-0000-4000-8000-000000000001";
    assertThat(query(Expressions.equal("key", text), 0).parameters())
        .isEqualTo(List.of(UUID.fromString(text)));
  }
}
