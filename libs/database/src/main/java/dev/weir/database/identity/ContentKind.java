package dev.weir.database.identity;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * The kinds of object that can be searched, visited and starred. Their names are lowercase in JSON
 * and URL paths.
 */
public enum ContentKind {
  @JsonProperty("dashboard")
  DASHBOARD,
  @JsonProperty("notebook")
  NOTEBOOK,
  @JsonProperty("table")
  TABLE,
  @JsonProperty("column")
  COLUMN,
  @JsonProperty("report")
  REPORT,
  @JsonProperty("model")
  MODEL,
  /** A saved query of the SQL console. Its slug is its ID. */
  @JsonProperty("query")
  QUERY;

  /** Returns the name used in JSON and URL paths. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Finds a kind by its label. */
  public static Optional<ContentKind> find(String label) {
    return Arrays.stream(values()).filter(kind -> kind.label().equals(label)).findFirst();
  }
}
