package dev.weir.web.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.web.api.search.HitKind;
import dev.weir.web.api.search.TextPart;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The contract that every {@link SearchIndex} must satisfy. */
public abstract class SearchIndexContractTest {
  private final String tenant = "tenant " + UUID.randomUUID();

  /** Returns the index under test, which may be shared with other tests. */
  protected abstract SearchIndex index();

  @ParameterizedTest
  @CsvSource({
    "delay, a word",
    "Late DELAY, all words in any order",
    "del, the beginning of a word",
    "elay, a piece of a name",
    "dealy, two letters exchanged",
    "deley, another letter",
    "flihgts, a typo in the text",
    "cafe, an accent left out",
    "late_delay, a name of two words",
    "minuts avg, words of the text"
  })
  void shouldFindApproximateMatches(String text, String why) {
    // Given
    write(
        entry("a", "Delay of late café visits", "SELECT avg(minutes) FROM flights"),
        entry("b", "Orders", "SELECT count(*) FROM orders"));

    // Then
    assertThat(find(text)).as(why).containsExactly("a");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"zzz", "delay orders", "", " ", "*", "?", "\\", "\"", "(a AND", "tenant:x"})
  void shouldFindNothingWhenNoEntryMatches(String text) {
    write(entry("a", "Delay", ""), entry("b", "Orders", ""));

    assertThat(find(text)).isEmpty();
  }

  @Test
  void shouldRankNameMatchesAboveBodyMatches() {
    write(entry("text", "Orders", "all of the delay"), entry("name", "Delay", ""));

    assertThat(find("delay")).containsExactly("name", "text");
  }

  @Test
  void shouldFindAPartOfAQualifiedName() {
    // Given
    write(column("default.flights", "origin"), column("sales.orders", "origin"));

    // Then
    assertThat(find("flights.ori")).containsExactly("default.flights");
    assertThat(find("FLIGHTS.ORIGIN")).containsExactly("default.flights");
    assertThat(find("f*.origin")).isEmpty();
  }

  @Test
  void shouldFilterByOwner() {
    // Given
    write(
        new SearchEntry(HitKind.DASHBOARD, "a", "", "Delay", "", "", "Ana Maria", 1),
        new SearchEntry(HitKind.DASHBOARD, "b", "", "Delay", "", "", "bob", 1));

    // Then
    assertThat(find(tenant, "Ana Maria", "delay")).containsExactly("a");
    assertThat(find(tenant, "bob", "")).containsExactly("b");
    assertThat(find(tenant, "Ana", "")).isEmpty();
  }

  @Test
  void shouldIsolateTenants() {
    // Given
    String other = tenant + " too";
    write(entry("a", "Delay", ""));
    index().write(other, List.of(object("k", "1", entry("b", "Delay", ""))));

    // Then
    assertThat(find("delay")).containsExactly("a");
    assertThat(find(other, "", "delay")).containsExactly("b");
    assertThat(index().stamps(other)).containsExactly(Map.entry("k", "1"));
  }

  @Test
  void shouldReplaceAnObjectWithAllOfItsParts() {
    // Given
    write(entry("a", "Delay", ""), entry("b", "Delay by hour", ""), entry("c", "Delay", "x"));

    // When
    write(entry("a", "Orders", ""), entry("b", "Orders by hour", ""));

    // Then
    assertThat(find("delay")).isEmpty();
    assertThat(find("orders")).containsExactlyInAnyOrder("a", "b");
  }

  @Test
  void shouldReportStampsAndRemoveDeletedObjects() {
    // Given
    index()
        .write(
            tenant,
            List.of(
                object("one", "1", entry("a", "Delay", "")),
                object("two", "7", entry("b", "Delay", ""), entry("c", "Delay", ""))));
    assertThat(index().stamps(tenant)).containsOnlyKeys("one", "two").containsValues("1", "7");

    // When
    index()
        .write(
            tenant,
            List.of(
                SearchObject.deleted("two"),
                SearchObject.deleted("unknown"),
                object("three", "1")));

    // Then
    assertThat(index().stamps(tenant)).containsOnlyKeys("one");
    assertThat(find("delay")).containsExactly("a");
  }

  @Test
  void shouldServeOldEntriesUntilReplacementCompletes() {
    // Given
    index()
        .write(
            tenant,
            List.of(
                object("one", "1", entry("old", "Delay", "")),
                object("two", "1", entry("gone", "Delay", ""))));
    List<String> meanwhile = new ArrayList<>();

    // When
    index()
        .replace(
            tenant,
            List.of(
                object("one", "2", entry("new", "Delay", "")),
                new SearchObject(
                    "three",
                    "1",
                    () -> {
                      meanwhile.addAll(find("delay"));
                      return List.of(entry("more", "Delay", ""));
                    })));

    // Then
    assertThat(meanwhile).containsExactlyInAnyOrder("old", "gone");
    assertThat(find("delay")).containsExactlyInAnyOrder("new", "more");
    assertThat(index().stamps(tenant)).containsOnlyKeys("one", "three").containsValues("2", "1");

    // When
    index().replace(tenant, List.of());

    // Then
    assertThat(index().stamps(tenant)).isEmpty();
    assertThat(find("delay")).isEmpty();
  }

  @Test
  void shouldHighlightMatchesWithoutAlteringText() {
    // Given
    String body =
        "SELECT '<b>x</b>' AS café,\n avg(delay_minutes) FROM flights " + "-- and ".repeat(99);
    write(entry("a", "<em>Délay</em> & more", body));

    // When
    SearchIndex.Highlighted marked =
        index().find(tenant, "", "delay cafe", UnaryOperator.identity()).getFirst();

    // Then
    assertThat(marked.entry()).isEqualTo(entry("a", "<em>Délay</em> & more", body));
    assertThat(marked.title())
        .containsExactly(
            new TextPart("<em>", false),
            new TextPart("Délay", true),
            new TextPart("</em> & more", false));
    assertThat(marked.excerpt())
        .contains(new TextPart("café", true), new TextPart("delay", true))
        .satisfies(
            parts ->
                assertThat(String.join("", parts.stream().map(TextPart::text).toList()))
                    .startsWith("SELECT '<b>x</b>' AS café")
                    .hasSizeLessThan(200));
  }

  @Test
  void shouldLetTheCallerSelectFromTheTopMatches() {
    // Given
    SearchEntry[] many =
        IntStream.range(0, 3_000)
            .mapToObj(i -> entry("many-" + i, "Report of the delay " + i, ""))
            .toArray(SearchEntry[]::new);
    index()
        .write(
            tenant,
            List.of(object("many", "1", many), object("k", "1", entry("best", "Delay", ""))));
    List<SearchIndex.Match> matches = new ArrayList<>();

    // When
    List<SearchIndex.Highlighted> found =
        index()
            .find(
                tenant,
                "",
                "delay",
                all -> {
                  matches.addAll(all);
                  return List.of(all.get(7), all.get(0));
                });

    // Then
    assertThat(matches)
        .hasSize(SearchIndex.MATCHES_MAX)
        .isSortedAccordingTo((a, b) -> Float.compare(b.score(), a.score()));
    assertThat(found)
        .extracting(marked -> marked.entry().object())
        .containsExactly(matches.get(7).entry().object(), "best");
  }

  @Test
  void shouldIndexLongTextsAndNames() {
    write(entry("x".repeat(2_000), "Delay", "word ".repeat(40_000) + "end"));

    assertThat(find("end")).hasSize(1);
  }

  private void write(SearchEntry... entries) {
    index().write(tenant, List.of(object("key", "1", entries)));
  }

  private List<String> find(String text) {
    return find(tenant, "", text);
  }

  private List<String> find(String of, String owner, String text) {
    return index().find(of, owner, text, UnaryOperator.identity()).stream()
        .map(marked -> marked.entry().object())
        .toList();
  }

  protected static SearchObject object(String key, String stamp, SearchEntry... entries) {
    return new SearchObject(key, stamp, () -> List.of(entries));
  }

  protected static SearchEntry entry(String object, String title, String body) {
    return new SearchEntry(HitKind.DASHBOARD, object, "", title, "Operations", body, "ana", 42);
  }

  private static SearchEntry column(String table, String name) {
    return new SearchEntry(HitKind.COLUMN, table, name, name, table, "", "", 0);
  }
}
