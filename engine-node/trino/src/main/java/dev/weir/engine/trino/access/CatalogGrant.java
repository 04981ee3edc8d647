package dev.weir.engine.trino.access;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The catalog as one query sees it. Its encrypted form is the query's bearer token for the catalog.
 * It is separate from the {@link QueryGrant}, because Trino can show a user name in a result but
 * never shows an extra credential.
 */
record CatalogGrant(List<Table> tables) {
  /**
   * A table as the query resolved it.
   *
   * @param location the metadata file; null for an empty table with the single column {@code c}
   * @param current the snapshot to read without a version clause; null for no rows
   * @param snapshots all snapshots that the query may read
   * @param hidesDropped whether those snapshots are read without the columns that were dropped
   *     since
   */
  record Table(
      TrinoName name,
      @Nullable String location,
      @Nullable Long current,
      Set<Long> snapshots,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean hidesDropped) {
    Table(TrinoName name, @Nullable String location, @Nullable Long current, Set<Long> snapshots) {
      this(name, location, current, snapshots, false);
    }
  }
}
