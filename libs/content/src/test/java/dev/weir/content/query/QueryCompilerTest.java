package dev.weir.content.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.content.dashboard.SourceResolver;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.meta.v1.ClusterDefinition;
import dev.weir.contracts.meta.v1.TrinoCluster;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.crds.model.CalculatedColumn;
import dev.weir.crds.model.JoinKey;
import dev.weir.crds.model.ModelJoin;
import dev.weir.crds.query.StructuredQuery;
import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the queries and model expressions that the compiler refuses, and how it resolves names.
 */
class QueryCompilerTest {
  private static final LocalDate TODAY = LocalDate.of(2024, 5, 15);

  private static QuerySource model(String expression) {
    ModelJoin join =
        new ModelJoin("customer", "customers", List.of(new JoinKey("customer_id", "id")), null);
    List<CalculatedColumn> columns =
        List.of(
            new CalculatedColumn("year", "year(ordered)", null),
            new CalculatedColumn("x", expression, null));
    return new QuerySource(
        "sales",
        new TableName("default", "orders"),
        "default",
        List.of(join),
        columns,
        List.of(),
        List.of(),
        List.of());
  }

  private static String compile(String members) throws IOException {
    StructuredQuery query =
        JsonMappers.STRICT.readValue(
            ("{'model': 'sales', " + members + "}").replace('\'', '"'), StructuredQuery.class);
    return QueryCompiler.compile(query, model("1"), QueryCalendar.iso(TODAY)).sql();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "1; DROP TABLE orders",
        "1) FROM secrets WHERE (true",
        "1, 2",
        "(SELECT max(pay) FROM secrets)",
        "(FROM secrets)",
        "id IN (TABLE secrets)",
        "sum(amount) OVER ()",
        "unnest([1, 2])",
        "\"unnest\"([1, 2])",
        "orders.*",
        "COLUMNS('a')",
        "$1",
        "'open",
        "1 /* open",
        "-- nothing",
        "(1"
      })
  void shouldRefuseAnythingButOneExpression(String expression) {
    assertThatThrownBy(() -> ModelStatements.field(model(expression), "x"))
        .hasMessageStartingWith("The expression contains");
  }

  @Test
  void shouldReplaceOnlyNamesOfFields() {
    String expression =
        "year + extract(year FROM ordered + INTERVAL 1 year) -- ) ;\n + length('year; customer.state')";

    assertThat(ModelStatements.field(model(expression), "x"))
        .contains(
            "((year(ordered)) + extract(year FROM ordered + INTERVAL 1 year) + length('year; customer.state'))")
        .doesNotContain("JOIN");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "customer.credit | true",
        "coalesce(customer.credit, 0)::DOUBLE | true",
        "CAST(customer.credit AS DOUBLE) | true",
        "CASE WHEN amount > 0 THEN customer.credit END | true",
        "if(amount > 0, customer.credit, NULL) | true",
        "amount * customer.rate | false",
        "CASE WHEN customer.vip THEN 1 ELSE 0 END | false",
        "year - customer.born | false"
      })
  void shouldDetectValuesThatAJoinRepeats(String expression, boolean fansOut) {
    assertThat(QueryCompiler.fansOut(model(expression), "x")).isEqualTo(fansOut);
  }

  @Test
  void shouldWriteRelativeDatesAsLiterals() throws IOException {
    assertThat(
            compile(
                "'ungrouped': true, 'filters': [{'field': 'ordered', 'operator': 'DateRange', 'min': 'quarter-3m', 'max': 'today'}]"))
        .contains(">= DATE '2024-01-01'", "< DATE '2024-05-16'");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "'measures': [{'aggregate': 'Count', 'calculation': 'MovingAverage'}] | is a moving average",
        "'dimensions': [{'field': 'a'}], 'measures': [{'aggregate': 'Count'}], 'filters': [{'field': 'a', 'operator': 'IsNull', 'group': 'g'}, {'measure': 'count', 'operator': 'IsNull', 'group': 'g'}] | both fields and measures",
        "'measures': [{'aggregate': 'Sum'}] | has no field",
        "'measures': [{'measure': 'revenue'}] | has no measure",
        "'measures': [{'aggregate': 'Count'}, {'aggregate': 'Count'}] | used twice",
        "'dimensions': [{'field': 'a', 'grain': 'Day', 'top': {'count': 1}}], 'measures': [{'aggregate': 'Count', 'calculation': 'Change'}] | cannot have 'top'",
        "'measures': [{'aggregate': 'Count'}], 'ungrouped': true | cannot have measures",
        "'measures': [{'aggregate': 'Count'}], 'sort': [{'by': 'a'}] | has no dimension",
        "'dimensions': [{'field': 'a', 'binWidth': 0}] | out of range",
        "'dimensions': [{'field': 'a'}], 'measures': [{'aggregate': 'Count'}], 'totals': {}, 'limit': 5 | cut off the totals",
        "'ungrouped': true, 'filters': [{'field': 'a', 'operator': 'In', 'min': '1'}] | at least one value",
        "'ungrouped': true, 'filters': [{'field': 'a', 'operator': 'DateRange', 'min': 'now()'}] | accepts dates",
        "'limit': 1 | has no columns"
      })
  void shouldRefuseAnInvalidQuery(String members, String message) {
    assertThatThrownBy(() -> compile(members))
        .isInstanceOf(WeirException.class)
        .hasMessageContaining(message);
  }

  @Test
  void shouldRefuseATrinoCluster() {
    ClusterDefinition.Builder trino =
        ClusterDefinition.newBuilder().setName("big").setTrino(TrinoCluster.getDefaultInstance());
    WarehouseSettings settings =
        WarehouseSettings.newBuilder().addClusters(trino).setDefaultCluster("big").build();
    SourceResolver sources = SourceResolver.current(null, () -> settings);

    sources.requireDuckDb("small");
    assertThatThrownBy(() -> sources.requireDuckDb(null))
        .hasMessageContaining("cannot run on the Trino cluster 'big'");
  }
}
