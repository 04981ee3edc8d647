package dev.weir.content.dependency;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.content.ResourceDocument;
import dev.weir.content.dependency.ModelRenames.Kind;
import dev.weir.content.dependency.ModelRenames.Name;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ChartRenamerTest {
  private static final ModelRenames RENAMES =
      new ModelRenames(
          Map.of(
              new Name(Kind.MEASURE, "m1"), "m2",
              new Name(Kind.JOIN, "j1"), "j2",
              new Name(Kind.COLUMN, "c1"), "c2"));

  private static ObjectNode chart(String json) {
    return ResourceDocument.read(json.replace('\'', '"'));
  }

  private static ObjectNode renamed(String json, ModelRenames renames, String... fixed) {
    ObjectNode chart = chart(json);
    ChartRenamer.apply(chart, renames, Set.of(fixed));
    return chart;
  }

  @Test
  void shouldRenameEveryReferenceButNoValue() {
    String template =
        """
        {'title': 'm1', 'structuredQuery': {
           'dimensions': [{'field': 'j#.x', 'top': {'count': 1, 'by': 'm#'}}, {'field': 'c#', 'name': 'own'}],
           'measures': [{'measure': 'm#'}, {'aggregate': 'Sum', 'field': 'c#'},
             {'measure': 'm#', 'name': 'share_m#', 'calculation': 'Share', 'within': ['j#.x']}],
           'filters': [{'field': 'c#', 'operator': 'In', 'values': ['c1']}, {'measure': 'm#', 'operator': 'IsNull'}],
           'sort': [{'by': 'sum_c#', 'total': 'j#.x'}], 'totals': {'columns': ['j#.x']}},
         'encoding': {'x': 'j#.x', 'y': ['m#', 'share_m#'], 'series': 'own'},
         'columns': [{'name': 'm#', 'title': 'm1'}], 'crossFilter': {'filter': 'm1', 'field': 'j#.x'},
         'display': {'measures': [{'column': 'm#'}], 'cellColors': [{'column': 'sum_c#'}]},
         'filterJoins': [{'table': 'j1', 'filter': 'j1', 'roles': ['j#', 'm1']}],
         'links': [{'dashboard': 'm1', 'filters': [{'filter': 'm1', 'field': 'j#.x'}]}]}""";

    assertThat(renamed(template.replace('#', '1'), RENAMES))
        .isEqualTo(chart(template.replace('#', '2')));
  }

  @Test
  void shouldRenameTheFieldsOfAListOfRows() {
    String template =
        "{'structuredQuery': {'ungrouped': true, 'sort': [{'by': 'c#'}]}, 'columns': [{'name': 'c#'}, {'name': 'm1'}]}";

    assertThat(renamed(template.replace('#', '1'), RENAMES))
        .isEqualTo(chart(template.replace('#', '2')));
  }

  @Test
  void shouldRetainAColumnNameThatAnAlertComparesOrThatWouldCollide() {
    String chart =
        "{'structuredQuery': {'dimensions': [{'field': '%s'}], 'measures': [{%s}]}, 'encoding': {'y': ['m1']}}";
    String pinned = "'measure': 'm2', 'name': 'm1'";

    assertThat(renamed(chart.formatted("x", "'measure': 'm1'"), RENAMES, "m1"))
        .isEqualTo(chart(chart.formatted("x", pinned)));
    assertThat(renamed(chart.formatted("M2", "'measure': 'm1'"), RENAMES))
        .isEqualTo(chart(chart.formatted("M2", pinned)));
  }

  @Test
  void shouldSwapTwoNames() {
    ModelRenames swap =
        new ModelRenames(
            Map.of(new Name(Kind.MEASURE, "a"), "b", new Name(Kind.MEASURE, "b"), "a"));
    String chart =
        "{'structuredQuery': {'measures': [{'measure': '%1$s'}, {'measure': '%2$s'}]}, 'encoding': {'value': '%1$s'}}";

    assertThat(renamed(chart.formatted("a", "b"), swap))
        .isEqualTo(chart(chart.formatted("b", "a")));
  }
}
