package dev.weir.crds.chart;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** The maps that a RegionMap can show. The web app's {@code scripts/regions} generates the list. */
public final class RegionMaps {
  private static final Set<String> NAMES = load();

  private RegionMaps() {}

  /** Returns whether {@code name} is a valid value of {@link ChartDisplay#map}. */
  public static boolean exists(String name) {
    return NAMES.contains(name);
  }

  private static Set<String> load() {
    try (InputStream in =
        Objects.requireNonNull(RegionMaps.class.getResourceAsStream("/weir/crds/maps.txt"))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .collect(Collectors.toUnmodifiableSet());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
