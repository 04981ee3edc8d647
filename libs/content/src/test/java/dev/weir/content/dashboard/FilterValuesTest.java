package dev.weir.content.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.filter.TableFilter;
import dev.weir.contracts.filter.TableFilter.Operator;
import dev.weir.crds.dashboard.Filter;
import dev.weir.crds.dashboard.FilterDefault;
import dev.weir.crds.dashboard.FilterTarget;
import dev.weir.crds.dashboard.FilterType;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FilterValuesTest {
  @Test
  void shouldRestrictEveryTargetToTheValues() {
    // Given
    Filter filter =
        new Filter(
            "origin",
            null,
            FilterType.VALUES,
            List.of(
                new FilterTarget("flights", null, "origin"), new FilterTarget("a.b", null, "code")),
            null,
            null,
            null,
            null);

    // When
    List<TableFilter> filters =
        toTableFilters(
            filter, new FilterValue(Arrays.asList("ORD", 7, 2.5, true, null), null, null));

    // Then
    List<Object> values = Arrays.asList("ORD", 7L, 2.5, true, null);
    assertThat(filters)
        .containsExactly(
            new TableFilter("flights", "origin", Operator.IN, values),
            new TableFilter("a.b", "code", Operator.IN, values));
  }

  @Test
  void shouldNotRestrictWhenNoValueIsSet() {
    for (FilterType type : FilterType.values()) {
      assertThat(toTableFilters(filter(type), new FilterValue(null, null, null))).isEmpty();
      assertThat(toTableFilters(filter(type), new FilterValue(List.of(), null, null))).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({"15,15", "'15',15", "' 1.50 ',1.50", "-3e2,-3E+2"})
  void shouldParseNumbersExactly(String given, String expected) {
    assertThat(restrict(FilterType.RANGE, given, null))
        .containsExactly(new TableFilter("t", "c", Operator.GE, List.of(new BigDecimal(expected))));
  }

  @ParameterizedTest
  @CsvSource({"20..30,LE", "20..<30,LT", "20.. < 30,LT"})
  void shouldExcludeAnUpperBoundOnlyAfterALessThanSign(String text, Operator operator) {
    Filter filter = filter(FilterType.RANGE);

    assertThat(toTableFilters(filter, FilterText.parse(filter, text)))
        .containsExactly(
            new TableFilter("t", "c", Operator.GE, List.of(new BigDecimal(20))),
            new TableFilter("t", "c", operator, List.of(new BigDecimal(30))));
    assertRejected(FilterType.RANGE, new FilterValue(null, "<30", null));
    assertRejected(FilterType.RANGE, new FilterValue(null, null, "<"));
  }

  @Test
  void shouldTreatTheLastDayOfTheCalendarAsNoBound() {
    assertThat(restrict(FilterType.DATE_RANGE, null, "9999-12-31"))
        .containsExactly(new TableFilter("t", "c", Operator.IS_NOT_NULL, List.of()));
  }

  @Test
  void shouldIncludeTheWholeLastDay() {
    assertThat(restrict(FilterType.DATE_RANGE, "2001-02-28", "2001-02-28"))
        .containsExactly(
            new TableFilter("t", "c", Operator.GE, List.of("2001-02-28")),
            new TableFilter("t", "c", Operator.LT, List.of("2001-03-01")));
  }

  @Test
  void shouldUseTimestampBoundsUnchanged() {
    assertThat(restrict(FilterType.DATE_RANGE, "2001-02-28 12:30:00", "2001-02-28T13:00:00Z"))
        .containsExactly(
            new TableFilter("t", "c", Operator.GE, List.of("2001-02-28T12:30")),
            new TableFilter("t", "c", Operator.LE, List.of("2001-02-28T13:00Z")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "x", "1 OR 1=1", "NaN", "Infinity", "0x10", "1e999999", "1,5"})
  void shouldRejectInvalidNumbers(String text) {
    assertRejected(FilterType.RANGE, new FilterValue(null, text, null));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "x", "2001-13-01", "2001-02-30", "2001-02-28'; --", "2001-02-28T25:00:00"})
  void shouldRejectInvalidDates(String text) {
    assertRejected(FilterType.DATE_RANGE, new FilterValue(null, null, text));
  }

  @Test
  void shouldRejectValuesThatDoNotMatchTheFilterType() {
    assertRejected(FilterType.VALUES, new FilterValue(null, 1, null));
    assertRejected(FilterType.RANGE, new FilterValue(List.of(1), null, null));
    assertRejected(FilterType.RANGE, new FilterValue(null, true, null));
    assertRejected(FilterType.DATE_RANGE, new FilterValue(List.of("2001-01-01"), null, null));
    assertRejected(FilterType.DATE_RANGE, new FilterValue(null, 20010101, null));
    assertRejected(FilterType.VALUES, new FilterValue(List.of(Map.of("a", 1)), null, null));
    assertRejected(FilterType.VALUES, new FilterValue(List.of("x".repeat(10_001)), null, null));
    assertRejected(FilterType.VALUES, new FilterValue(Collections.nCopies(1_001, "x"), null, null));
  }

  @Test
  void shouldUseTheDefaultValueInitially() {
    // Given
    Filter filter =
        new Filter(
            "f",
            null,
            FilterType.RANGE,
            List.of(new FilterTarget("t", null, "c")),
            new FilterDefault(List.of(), "5", null, null),
            null,
            null,
            null);

    // Then
    assertThat(toTableFilters(filter, FilterValues.initial(filter)))
        .containsExactly(new TableFilter("t", "c", Operator.GE, List.of(new BigDecimal("5"))));
  }

  @Test
  void shouldExcludeOnlyTheValuesOfAValuesFilter() {
    assertThat(
            toTableFilters(
                filter(FilterType.VALUES), new FilterValue(List.of("a"), null, null, true)))
        .containsExactly(new TableFilter("t", "c", Operator.NONE_OF, List.of("a")));
    assertRejected(FilterType.RANGE, new FilterValue(null, 1, null, true));
  }

  @Test
  void shouldEnforceARequiredSingleChoice() {
    Filter filter =
        new Filter(
            "f",
            "State",
            FilterType.VALUES,
            List.of(new FilterTarget("t", null, "c")),
            null,
            true,
            true,
            null);
    FilterValue one = new FilterValue(List.of("a"), null, null);

    assertThat(FilterValues.effective(filter, one)).isEqualTo(one);
    for (FilterValue none : Arrays.asList(null, new FilterValue(List.of(), null, null, true))) {
      assertThatThrownBy(() -> FilterValues.effective(filter, none))
          .hasMessage("The filter 'State' is required and has no value.");
    }
    for (FilterValue several :
        List.of(
            new FilterValue(List.of("a", "b"), null, null),
            new FilterValue(List.of("a"), null, null, true))) {
      assertThatThrownBy(() -> toTableFilters(filter, several))
          .hasMessageContaining("single value");
    }
  }

  private static List<TableFilter> toTableFilters(Filter filter, FilterValue value) {
    return filter.targets().stream()
        .flatMap(
            target ->
                FilterValues.toTableFilters(filter, value, target.table(), target.column())
                    .stream())
        .toList();
  }

  private static List<TableFilter> restrict(FilterType type, Object min, Object max) {
    return toTableFilters(filter(type), new FilterValue(null, min, max));
  }

  private static void assertRejected(FilterType type, FilterValue value) {
    assertThatThrownBy(() -> toTableFilters(filter(type), value))
        .isInstanceOfSatisfying(
            WeirException.class,
            e -> {
              assertThat(e.code()).isEqualTo(ErrorCode.BAD_REQUEST);
              assertThat(e.getMessage()).startsWith("The filter 'f' ");
              assertThat(e.hint()).isNotBlank();
            });
  }

  private static Filter filter(FilterType type) {
    return new Filter(
        "f", null, type, List.of(new FilterTarget("t", null, "c")), null, null, null, null);
  }
}
