package dev.weir.engine.execution.statement;

import dev.weir.engine.execution.hot.HotDatabase;
import java.util.Locale;
import java.util.Set;

/** Namespace names that DuckDB would interpret as one of its own databases. */
final class ReservedNames {
  private static final Set<String> DATABASES = Set.of("memory", "system", "temp");

  private ReservedNames() {}

  static boolean isDatabase(String name) {
    String folded = name.toLowerCase(Locale.ROOT);
    return DATABASES.contains(folded)
        || folded.startsWith(ViewSetCache.PREFIX)
        || folded.startsWith(HotDatabase.PREFIX)
        || folded.startsWith(ExternalTableFetcher.PREFIX);
  }
}
