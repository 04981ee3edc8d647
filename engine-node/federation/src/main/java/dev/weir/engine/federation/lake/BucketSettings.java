package dev.weir.engine.federation.lake;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.weir.contracts.config.StoreLocation;
import java.util.List;

/**
 * The directory of a Bucket connection.
 *
 * @param tables the declared tables; if empty, tables are discovered
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record BucketSettings(String location, List<Table> tables) {

  /**
   * A directory of Parquet files that is a table.
   *
   * @param path relative to the location, without a leading or trailing slash; empty for the
   *     location itself. Defaults to the name
   */
  public record Table(String schema, String name, String path) {
    public Table {
      schema = schema == null ? "main" : schema;
      name = name == null ? "" : name;
      path = path == null ? name : path.replaceAll("^/|/$", "");
    }
  }

  public BucketSettings {
    location = location == null ? "" : location;
    tables = tables == null ? List.of() : List.copyOf(tables);
  }

  /** Returns the parsed {@link #location}. */
  public StoreLocation root() {
    return StoreLocation.parse(location);
  }
}
