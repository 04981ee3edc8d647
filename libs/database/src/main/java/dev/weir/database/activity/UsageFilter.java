package dev.weir.database.activity;

import dev.weir.contracts.query.Origin;
import java.time.LocalDate;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Selects usage totals. A null component matches all of them.
 *
 * @param from the first day, in UTC
 * @param to the last day, inclusive
 * @param userId restricts the totals to one user; see {@link Ids}
 * @param user a user name; also matches removed users of that name
 * @param originName {@code namespace/name} of an object of one of the {@link #CONTENT_ORIGINS}
 */
public record UsageFilter(
    String tenant,
    LocalDate from,
    LocalDate to,
    @Nullable String userId,
    @Nullable String user,
    @Nullable String cluster,
    Origin.@Nullable Kind origin,
    @Nullable String originName) {
  /** The origins whose usage is also recorded by object. */
  public static final Set<Origin.Kind> CONTENT_ORIGINS =
      Set.of(Origin.Kind.DASHBOARD, Origin.Kind.NOTEBOOK, Origin.Kind.REPORT);
}
