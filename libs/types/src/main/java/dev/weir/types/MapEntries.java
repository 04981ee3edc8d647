package dev.weir.types;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The entries of an input map, whose keys may be NULL or repeated. */
public record MapEntries(List<@Nullable Object> keys, List<@Nullable Object> values) {
  static MapEntries of(Map<?, ?> map) {
    return new MapEntries(new ArrayList<>(map.keySet()), new ArrayList<>(map.values()));
  }
}
