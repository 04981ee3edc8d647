package dev.weir.engine.trino.access;

import static org.apache.iceberg.types.Types.NestedField.optional;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Policy;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.engine.analyzer.parse.FunctionPolicy;
import dev.weir.engine.analyzer.parse.StatementParser;
import dev.weir.engine.analyzer.resolve.Pin;
import dev.weir.engine.analyzer.resolve.RelationName;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.execution.duckdb.DuckEngine;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the limits of the translation. {@code TrinoAccessIT} compares its results on Trino. */
class PolicyTranslatorTest {
  private static final Schema SCHEMA =
      new Schema(
          optional(1, "i", Types.IntegerType.get()),
          optional(2, "Name", Types.StringType.get()),
          optional(3, "x", Types.DoubleType.get()),
          optional(4, "price", Types.DecimalType.of(9, 2)),
          optional(5, "seen", Types.TimestampType.withZone()),
          optional(6, "born", Types.DateType.get()),
          optional(7, "huge", Types.DecimalType.of(38, 0)));

  @TempDir static Path folder;
  private static DuckEngine duck;
  private static PolicyTranslator translator;

  @BeforeAll
  static void start() {
    duck = DuckEngine.start(EngineConfig.defaults(folder, 1, 256L << 20), List.of(folder));
    translator = new PolicyTranslator(new StatementParser(duck, FunctionPolicy.standard()));
  }

  @AfterAll
  static void stop() {
    duck.close();
  }

  private static TrinoPolicy translate(Policy.Builder policy) {
    return translator.translate(new RelationName("sales", "t"), policy.build(), SCHEMA);
  }

  private static void assertClosed(Policy.Builder policy, String... texts) {
    assertThatThrownBy(() -> translate(policy))
        .isInstanceOfSatisfying(
            WeirException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.PERMISSION_DENIED))
        .hasMessageContaining("sales.t")
        .hasMessageContainingAll(texts);
  }

  @Test
  void shouldCloseATableWhosePolicyOrdersAnEnum() {
    TableMetadata table =
        TableMetadata.newTableMetadata(
            SCHEMA, PartitionSpec.unpartitioned(), "t", Map.of("weir.type.2", "ENUM('s', 'm')"));
    Function<String, TrinoPolicy> filtered =
        filter ->
            translator.translate(
                List.of(
                    new ResolvedTable(
                        new RelationName("sales", "t"),
                        Policy.newBuilder().addRowFilters(filter).build(),
                        new Pin(null, null),
                        table,
                        SCHEMA,
                        null)));
    assertThat(filtered.apply("name <> 's'").rowFilter()).contains("'s'");
    assertThatThrownBy(() -> filtered.apply("name <= 's'")).hasMessageContaining("ENUM");
  }

  @Test
  void shouldCloseATableWithSourcesEvenIfNoMaskApplies() {
    assertClosed(
        Policy.newBuilder()
            .putColumnMasks("dropped", "(FROM sales.other)")
            .addSources(Relation.getDefaultInstance()),
        "a subquery");
  }

  @Test
  void shouldJoinFiltersWithOrAndQuoteAllText() {
    Policy.Builder policy =
        Policy.newBuilder()
            .addRowFilters("name = $$it's$$ -- a comment")
            .addRowFilters("i // 2 = 1")
            .putColumnMasks("name", "NULL")
            .putColumnMasks("dropped", "unknown(dropped)");
    assertThat(translate(policy))
        .isEqualTo(
            new TrinoPolicy(
                "(\"Name\" = 'it''s') OR ((\"i\" / (2)) = (1))",
                Map.of("name", "CAST(NULL AS varchar)")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          regexp_matches(name, 'a')      | the function regexp_matches
          name ILIKE 'a'                 | ILIKE
          name LIKE 'a' ESCAPE '!'       | LIKE with ESCAPE
          name LIKE name                 | not a string literal
          name COLLATE nocase = 'a'      | COLLATE
          name.lower() = 'a'             | the function name.lower
          name = current_user            | current_user, which is not a column
          born < current_date            | current_date, which is not a column
          left(name, -1) = 'a'           | integer literal from 0
          substring(name, 0, 1) = 'a'    | integer literal from 1
          md5(DISTINCT name) = 'a'       | modifiers
          name = 1                       | from INTEGER to VARCHAR
          i = '1.5'                      | from VARCHAR to INTEGER
          i                              | from INTEGER to BOOLEAN
          i % i = 0                      | not a positive literal
          i // 0 = 0                     | not a positive literal
          i > 1e3                        | the literal 1e3
          price / 2 > 1                  | the operator / on DECIMAL(9,2)
          price::INTEGER = 1             | from DECIMAL(9,2) to INTEGER
          TRY_CAST(name AS INTEGER) = 1  | TRY_CAST
          price = huge                   | more than 38 digits
          x = x                          | two DOUBLE values
          x IN (1, 2)                    | comparison of DOUBLE
          x < 0.1234567890123456         | to DOUBLE
          seen > '2026-01-31 12:00:00'   | 2026-01-31 12:00:00+00:00
          born = '2026-02-30'            | 2026-01-31
          i IN (SELECT 1)                | a subquery
          true) FROM t WHERE (true       | not a single expression
          true) WHERE (false             | not a single expression
          true) UNION SELECT (true       | not a single expression
          i =                            | invalid SQL
          """)
  void shouldCloseTheTableAndNameTheConstruct(String filter, String construct) {
    assertClosed(
        Policy.newBuilder().addRowFilters("i = 1").addRowFilters(filter),
        "the row filter (" + filter + ")",
        construct);
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '`',
      value = {"i, '***'", "i, i / 2", "price, price * 2", "price, 0.001", "born, '2000-01-01'"})
  void shouldCloseTheTableIfAMaskChangesTheType(String column, String mask) {
    assertClosed(
        Policy.newBuilder().putColumnMasks(column, mask), "the mask of the column " + column);
  }

  @Test
  void shouldLimitTheSizeOfATranslation() {
    assertClosed(
        Policy.newBuilder().addRowFilters("i" + " + 1".repeat(70) + " = 0"), "levels of nesting");
    assertClosed(
        Policy.newBuilder()
            .putColumnMasks("name", "split_part(".repeat(20) + "name" + ", ',', 1)".repeat(20)),
        "characters");
  }
}
