package dev.weir.engine.trino;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.filter.FilterFinding;
import dev.weir.contracts.filter.FilterFinding.Topic;
import dev.weir.contracts.filter.FilterReach;
import dev.weir.contracts.filter.TableFilter;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.testing.TestingCallers;
import dev.weir.engine.analyzer.resolve.Pin;
import dev.weir.engine.analyzer.resolve.RelationKey;
import dev.weir.engine.analyzer.resolve.RelationName;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedSchemaView;
import dev.weir.engine.session.QueryContext;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrinoRolesTest {
  private static final TrinoParser PARSER = new TrinoParser();
  private static final RelationName CITY = new RelationName("default", "city");

  private static TrinoRoles roles(TrinoStatement statement, FilterReach reach) {
    Caller caller = TestingCallers.user("default", "ada", "Ada");
    QueryRequest request =
        QueryRequest.of(caller, statement.parsed().sql(), Origin.of(Origin.Kind.DASHBOARD))
            .withFilters(
                List.of(
                    new TableFilter("city", "id", TableFilter.Operator.EQ, List.of(1L), reach)));
    Resolution resolution =
        new Resolution(
            Map.of(new RelationKey(CITY, Pin.NOW), new ResolvedSchemaView(CITY, Pin.NOW, "", "")),
            Pin.NOW);
    return new TrinoRoles(
        statement, new QueryContext("q", request, Instant.EPOCH, Instant.EPOCH), resolution);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          SELECT 1 FROM trip JOIN city ON id = src |
          SELECT 1 FROM city LEFT JOIN trip ON id = src |
          SELECT 1 FROM trip CROSS JOIN city |
          SELECT 1 FROM trip WHERE src IN (SELECT id FROM city) |
          SELECT 1 FROM trip LEFT JOIN (SELECT id FROM city) ON id = src | UNSUPPORTED
          SELECT 1 FROM city FULL JOIN trip USING (id) | UNSUPPORTED
          WITH c AS (TABLE city) SELECT 1 FROM c RIGHT JOIN trip ON id = src | UNSUPPORTED
          SELECT 1 FROM trip WHERE NOT EXISTS (SELECT 1 FROM city WHERE id = src) | UNSUPPORTED
          SELECT 1 FROM trip JOIN city a ON a.id = src JOIN city b ON b.id = dst | SEVERAL_ROLES
          WITH c AS (TABLE city) SELECT 1 FROM trip JOIN c a ON a.id = src JOIN c b ON b.id = dst | SEVERAL_ROLES
          """)
  void shouldReportFilterThatMayNotRestrictTheRows(String sql, @Nullable Topic topic) {
    assertThat(roles(PARSER.parse(sql), FilterReach.of("f")).findings())
        .extracting(FilterFinding::topic)
        .containsExactlyElementsOf(topic == null ? List.of() : List.of(topic));
  }

  @Test
  void shouldReportUnrecognizedRoleOfModel() {
    FilterReach origin =
        new FilterReach(
            "f",
            List.of(),
            null,
            new FilterReach.ModelRole("origin", List.of("src")),
            List.of(new FilterReach.ModelRole("dest", List.of("dst"))));

    assertThat(roles(PARSER.parse("SELECT 1 FROM trip JOIN city ON id = dst"), origin).findings())
        .extracting(FilterFinding::topic)
        .containsExactly(Topic.UNKNOWN_ROLE);
  }

  @Test
  void shouldFollowChoiceOfAuthor() {
    TrinoStatement statement = PARSER.parse("SELECT 1 FROM city a LEFT JOIN city b ON a.id = b.id");
    TrinoRoles roles =
        roles(
            statement,
            new FilterReach("f", List.of("B"), FilterReach.Effect.MATCHES, null, List.of()));

    assertThat(statement.tables())
        .map(table -> roles.filtersOf(table).size())
        .containsExactly(0, 1);
    assertThat(roles.findings()).allMatch(finding -> finding.notice().isEmpty());
  }
}
