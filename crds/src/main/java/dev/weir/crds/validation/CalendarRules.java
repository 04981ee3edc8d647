package dev.weir.crds.validation;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.Excerpts;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.calendar.CalendarSettings;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Validates calendar settings, whose time zones no schema can list. */
public final class CalendarRules {
  /** The names that the SQL engine and browsers know too, which excludes Java's System V names. */
  private static final Set<String> ZONES =
      ZoneId.getAvailableZoneIds().stream()
          .filter(name -> !name.startsWith("SystemV/"))
          .collect(Collectors.toUnmodifiableSet());

  private CalendarRules() {}

  /** Returns the problems of the settings at {@code path}. */
  public static List<Problem> check(String path, @Nullable CalendarSettings settings) {
    if (settings == null) {
      return List.of();
    }
    List<Problem> problems = new ArrayList<>();
    String zone = settings.timeZone();
    if (zone != null && !ZONES.contains(zone)) {
      String shown = Excerpts.of(zone, 64);
      problems.add(
          Problem.of(
              path + ".timeZone",
              "\"" + shown + "\" is not a known time zone",
              // An abbreviation resembles those of unrelated zones.
              Suggestion.hint(shown, ZONES.stream().filter(name -> name.contains("/")).toList())
                  .orElse("use an IANA name, such as Europe/Vienna")));
    }
    Integer month = settings.fiscalYearStartMonth();
    if (month != null && (month < 1 || month > 12)) {
      problems.add(
          Problem.of(
              path + ".fiscalYearStartMonth",
              month + " is not a month",
              "use a number from 1 (January) to 12"));
    }
    return problems;
  }

  /**
   * Validates the {@code calendar} of a request.
   *
   * @throws WeirException BAD_REQUEST
   */
  public static void require(@Nullable CalendarSettings settings) {
    List<Problem> problems = check("calendar", settings);
    if (!problems.isEmpty()) {
      Problem first = problems.getFirst();
      throw new WeirException(
          ErrorCode.BAD_REQUEST, first.path() + ": " + first.message(), first.hint());
    }
  }
}
