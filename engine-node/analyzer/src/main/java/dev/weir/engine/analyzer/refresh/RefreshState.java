package dev.weir.engine.analyzer.refresh;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.weir.contracts.dynamic.DynamicTableStatus.RefreshMode;
import dev.weir.contracts.json.JsonMappers;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The inputs from which a dynamic table's rows were computed. It is a table property that each
 * refresh compares and sets in the commit of the rows, so a change of a source is never applied
 * twice. Immutable.
 *
 * @param fingerprint see {@link RefreshQuery#fingerprint}
 * @param sources the snapshot that was read of each source, by qualified name
 * @param snapshot the snapshot that the refresh added to the dynamic table
 * @param reason why the refresh had this mode
 */
public record RefreshState(
    String fingerprint, Map<String, Long> sources, long snapshot, RefreshMode mode, String reason) {
  /** The table property. */
  public static final String PROPERTY = "weir.dynamic.state";

  public RefreshState {
    Objects.requireNonNull(fingerprint);
    Objects.requireNonNull(mode);
    Objects.requireNonNull(reason);
    sources = Map.copyOf(sources);
  }

  /** Returns a table's state, or empty if an Iceberg client has removed or damaged the property. */
  public static Optional<RefreshState> find(Map<String, String> properties) {
    try {
      return Optional.ofNullable(
          JsonMappers.LENIENT.readValue(
              properties.getOrDefault(PROPERTY, "null"), RefreshState.class));
    } catch (JsonProcessingException damaged) {
      return Optional.empty();
    }
  }

  /** Returns the value of the property. */
  public String toJson() {
    return JsonMappers.STRICT.valueToTree(this).toString();
  }
}
