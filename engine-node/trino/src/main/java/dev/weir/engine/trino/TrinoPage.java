package dev.weir.engine.trino;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.query.QueryStage;
import dev.weir.contracts.query.ResultColumn;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One response of Trino's client protocol. Its rows are parsed only when they are read. Immutable.
 */
public final class TrinoPage {
  private static final long MICROS_PER_MILLI = 1_000;

  /** The size of a response is limited as a whole, so its strings and map keys need no limit. */
  private static final ObjectMapper JSON =
      new ObjectMapper(
          JsonFactory.builder()
              .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
              .streamReadConstraints(
                  StreamReadConstraints.builder()
                      .maxStringLength(Integer.MAX_VALUE)
                      .maxNameLength(Integer.MAX_VALUE)
                      .build())
              .build());

  private final byte[] body;
  private final ObjectNode fields = JSON.createObjectNode();
  private boolean hasRows;

  TrinoPage(byte[] body) throws IOException {
    this.body = body;
    try (JsonParser json = JSON.createParser(body)) {
      json.nextToken();
      for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
        JsonToken value = json.nextToken();
        if (!name.equals("data")) {
          fields.set(name, JSON.readTree(json));
        } else if (value == JsonToken.START_OBJECT) {
          throw new IOException("the rows are not in the direct protocol");
        } else {
          hasRows = value == JsonToken.START_ARRAY;
          json.skipChildren();
        }
      }
    }
    if (!fields.hasNonNull("id")) {
      throw new IOException("the response has no query ID");
    }
  }

  JsonNode field(String name) {
    return fields.path(name);
  }

  /** Returns whether the page has rows, in which case it has columns too. */
  public boolean hasRows() {
    return hasRows;
  }

  /** Returns whether the query has finished with this page. */
  public boolean isLast() {
    return !fields.hasNonNull("nextUri");
  }

  /** Returns a parser at the start of the array of rows, or null if there are none. */
  @Nullable JsonParser openRows() throws IOException {
    if (!hasRows) {
      return null;
    }
    JsonParser json = JSON.createParser(body);
    json.nextToken();
    while (!json.nextFieldName().equals("data")) {
      json.nextToken();
      json.skipChildren();
    }
    json.nextToken();
    return json;
  }

  /** Returns the rows as JSON arrays; for small results. */
  public List<JsonNode> rows() {
    try (JsonParser json = openRows()) {
      return json == null ? List.of() : JSON.<JsonNode>readTree(json).valueStream().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Returns the result's columns; empty until Trino has planned the query.
   *
   * @throws dev.weir.contracts.error.WeirException TYPE_MISMATCH if a type has no equivalent
   */
  public List<ResultColumn> columns() {
    return TrinoType.columns(field("columns"));
  }

  /** Returns the progress from 0 to 100, or -1 if it is unknown. */
  public double percent() {
    return field("stats").path("progressPercentage").asDouble(-1);
  }

  public long rowsRead() {
    return field("stats").path("processedRows").asLong();
  }

  public long bytesRead() {
    return field("stats").path("physicalInputBytes").asLong();
  }

  public long cpuMicros() {
    return field("stats").path("cpuTimeMillis").asLong() * MICROS_PER_MILLI;
  }

  public List<String> warnings() {
    return field("warnings")
        .valueStream()
        .map(warning -> warning.path("message").asText())
        .toList();
  }

  /** Returns the stages, ordered by ID; empty until Trino has scheduled the query. */
  public List<QueryStage> stages() {
    List<QueryStage> stages = new ArrayList<>();
    addStages(field("stats").path("rootStage"), stages);
    stages.sort(Comparator.comparingInt(QueryStage::id));
    return List.copyOf(stages);
  }

  private static void addStages(JsonNode stage, List<QueryStage> stages) {
    if (!stage.isObject()) {
      return;
    }
    stages.add(
        new QueryStage(
            stage.path("stageId").asInt(),
            stage.path("nodes").asInt(),
            stage.path("totalSplits").asInt(),
            stage.path("processedRows").asLong(),
            stage.path("processedBytes").asLong(),
            stage.path("cpuTimeMillis").asLong() * MICROS_PER_MILLI));
    stage.path("subStages").forEach(child -> addStages(child, stages));
  }
}
