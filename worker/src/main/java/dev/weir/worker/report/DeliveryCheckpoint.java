package dev.weir.worker.report;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The saved progress of a report run. It lists the completed deliveries, and holds the instant at
 * which the tables are read, so that a retry sends the same data. Not thread-safe.
 */
final class DeliveryCheckpoint {
  private static final String SEPARATOR = " ";

  private final Instant asOf;
  private final Set<String> keys;

  private DeliveryCheckpoint(Instant asOf, Set<String> keys) {
    this.asOf = asOf;
    this.keys = keys;
  }

  /**
   * Restores the checkpoint.
   *
   * @param checkpoint the previous attempt's checkpoint; null on the first attempt
   * @param now the data timestamp to use on the first attempt
   */
  static DeliveryCheckpoint read(@Nullable String checkpoint, Instant now) {
    if (checkpoint == null) {
      return new DeliveryCheckpoint(now, new LinkedHashSet<>());
    }
    List<String> parts = List.of(checkpoint.split(SEPARATOR));
    return new DeliveryCheckpoint(
        Instant.parse(parts.getFirst()), new LinkedHashSet<>(parts.subList(1, parts.size())));
  }

  Instant asOf() {
    return asOf;
  }

  boolean contains(String key) {
    return keys.contains(key);
  }

  void add(String key) {
    keys.add(key);
  }

  int size() {
    return keys.size();
  }

  String checkpoint() {
    List<String> parts = new ArrayList<>(List.of(asOf.toString()));
    parts.addAll(keys);
    return String.join(SEPARATOR, parts);
  }
}
