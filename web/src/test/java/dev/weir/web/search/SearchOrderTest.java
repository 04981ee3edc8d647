package dev.weir.web.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.web.api.search.HitKind;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SearchOrderTest {
  @Test
  void shouldOrderByNameMatchAndThenByUse() {
    // Given matches in the expected order, whose objects are named after their use
    Map<String, Double> use = Map.of("unused", 0.0, "used", 1.0, "popular", 50.0);
    List<SearchIndex.Match> expected =
        List.of(
            match(HitKind.DASHBOARD, "unused", "", "Sales"),
            match(HitKind.NOTEBOOK, "popular", "", "Weekly sales"),
            match(HitKind.DASHBOARD, "used", "", "Sales by region"),
            match(HitKind.DASHBOARD, "unused", "", "Sales 2019"),
            match(HitKind.CHART, "popular", "total", "Sales total"),
            match(HitKind.DASHBOARD, "popular", "", "Presales"),
            match(HitKind.QUERY, "popular", "", "Turnover"),
            match(HitKind.QUERY, "unused", "", "Income"));

    // When
    List<SearchIndex.Match> ordered =
        SearchOrder.best(
            expected.reversed(), "Sales", entry -> use.get(entry.object()), entry -> false, 0, 10);

    // Then
    assertThat(ordered).containsExactlyElementsOf(expected);
  }

  @Test
  void shouldFavorCertifiedObjectsAmongEqualMatchesButNotTheirParts() {
    List<SearchIndex.Match> expected =
        List.of(
            match(HitKind.DASHBOARD, "unused", "", "Sales"),
            match(HitKind.DASHBOARD, "certified", "", "Weekly sales"),
            match(HitKind.DASHBOARD, "popular", "", "Sales by region"),
            match(HitKind.CHART, "certified", "total", "Sales total"),
            match(HitKind.CHART, "popular", "total", "Sales total"));

    List<SearchIndex.Match> ordered =
        SearchOrder.best(
            expected.reversed(),
            "Sales",
            entry -> entry.object().equals("popular") ? 50 : 0,
            entry -> entry.object().equals("certified"),
            0,
            10);

    assertThat(ordered).containsExactlyElementsOf(expected);
  }

  private static SearchIndex.Match match(HitKind kind, String object, String part, String title) {
    return new SearchIndex.Match(0, new SearchEntry(kind, object, part, title, "", "", "", 0), 1);
  }
}
