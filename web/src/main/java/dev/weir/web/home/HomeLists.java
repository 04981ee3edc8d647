package dev.weir.web.home;

import dev.weir.contracts.caller.Caller;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.content.MarkedContent;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.web.api.home.ContentItem;
import dev.weir.web.api.home.ContentState;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Selects the objects for the lists of one user's home page. Immutable. */
final class HomeLists {
  private static final int ITEMS_MAX = 12;
  private static final Comparator<ContentSummary> NEWEST_FIRST =
      Comparator.comparingLong(ContentSummary::updatedEpochMillis).reversed();

  private final Caller caller;
  private final Map<ContentKey, ContentSummary> content = new LinkedHashMap<>();
  private final List<String> tables;
  private final Set<ContentKey> failing;

  /** Takes the content and the tables that the caller may view. */
  HomeLists(
      Caller caller, List<ContentSummary> visible, List<String> tables, Set<ContentKey> failing) {
    this.caller = caller;
    visible.stream().sorted(NEWEST_FIRST).forEach(summary -> content.put(summary.key(), summary));
    this.tables = tables;
    this.failing = failing;
  }

  /** Returns the objects that the caller opened, followed by others that the caller created. */
  List<ContentItem> recent(List<MarkedContent> visits) {
    List<ContentKey> visited = visits.stream().map(this::keyOf).toList();
    return Stream.concat(
            toItems(visits),
            content.values().stream()
                .filter(summary -> isOwn(summary) && !visited.contains(summary.key()))
                .map(summary -> toItem(summary, null)))
        .limit(ITEMS_MAX)
        .toList();
  }

  List<ContentItem> favourites(List<MarkedContent> stars) {
    return toItems(stars)
        .sorted(Comparator.comparing(item -> item.title().toLowerCase(Locale.ROOT)))
        .toList();
  }

  /** Returns other users' objects with a grant for the caller, most recently changed first. */
  List<ContentItem> shared() {
    return content.values().stream()
        .filter(summary -> !isOwn(summary) && summary.effectiveSharing().hasGrantFor(caller))
        .map(summary -> toItem(summary, null))
        .limit(ITEMS_MAX)
        .toList();
  }

  /**
   * Returns the most used objects; unused ones follow, content before tables. Private objects that
   * the caller can see only as an administrator are left out.
   */
  List<ContentItem> popular(Map<ContentKey, Double> scores) {
    return Stream.concat(
            content.values().stream()
                .filter(
                    summary -> isOwn(summary) || summary.effectiveSharing().allowsReading(caller))
                .map(ContentSummary::key),
            tables.stream().map(table -> new ContentKey(caller.tenant(), ContentKind.TABLE, table)))
        .sorted(Comparator.comparingDouble(key -> -scores.getOrDefault(key, 0.0)))
        .limit(ITEMS_MAX)
        .flatMap(key -> find(key, null).stream())
        .toList();
  }

  /** Skips the marks of objects that were deleted or that the caller may no longer view. */
  private Stream<ContentItem> toItems(List<MarkedContent> marks) {
    return marks.stream().flatMap(mark -> find(keyOf(mark), mark.epochMillis()).stream());
  }

  private Optional<ContentItem> find(ContentKey key, @Nullable Long visited) {
    if (key.kind() == ContentKind.TABLE && tables.contains(key.slug())) {
      return Optional.of(
          new ContentItem(
              key.kind(), key.slug(), key.slug(), null, visited, ContentState.READY, null));
    }
    return Optional.ofNullable(content.get(key)).map(summary -> toItem(summary, visited));
  }

  private ContentItem toItem(ContentSummary summary, @Nullable Long visited) {
    return new ContentItem(
        summary.key().kind(),
        summary.key().slug(),
        summary.title(),
        summary.updatedEpochMillis(),
        visited,
        failing.contains(summary.key()) ? ContentState.FAILING : ContentState.READY,
        summary.owner());
  }

  private boolean isOwn(ContentSummary summary) {
    return summary.ownerId().equals(caller.id());
  }

  private ContentKey keyOf(MarkedContent mark) {
    return new ContentKey(caller.tenant(), mark.kind(), mark.slug());
  }
}
