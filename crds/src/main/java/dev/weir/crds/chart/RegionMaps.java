package dev.weir.crds.chart;

import dev.weir.contracts.files.BundledResources;
import java.util.Set;
import java.util.stream.Collectors;

/** The maps that a RegionMap can show. The web app's {@code scripts/regions} generates the list. */
public final class RegionMaps {
  private static final Set<String> NAMES =
      BundledResources.text(RegionMaps.class, "/weir/crds/maps.txt")
          .lines()
          .collect(Collectors.toUnmodifiableSet());

  private RegionMaps() {}

  /** Returns whether {@code name} is a valid value of {@link ChartDisplay#map}. */
  public static boolean exists(String name) {
    return NAMES.contains(name);
  }
}
