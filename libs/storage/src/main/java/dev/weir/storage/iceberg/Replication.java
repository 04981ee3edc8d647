package dev.weir.storage.iceberg;

import java.util.Map;
import java.util.OptionalInt;

/** A table's replication factor: the number of compute nodes that keep its files cached. */
public final class Replication {
  public static final String PROPERTY = "weir.replication";
  public static final int DEFAULT = 3;
  public static final int MAX = 100;

  private Replication() {}

  /** Parses a replication factor. Returns empty unless it is from 1 to {@link #MAX}. */
  public static OptionalInt parse(String text) {
    int factor = text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : 0;
    return factor >= 1 && factor <= MAX ? OptionalInt.of(factor) : OptionalInt.empty();
  }

  /**
   * Returns a table's replication factor. An invalid value, which only another Iceberg client can
   * set, counts as the default, because placement must not fail a query.
   */
  public static int of(Map<String, String> properties) {
    return parse(properties.getOrDefault(PROPERTY, "")).orElse(DEFAULT);
  }
}
