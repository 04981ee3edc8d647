package dev.weir.engine.stream.source;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.upload.RemovedFileOption;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a Stream, with exactly one source. They name secrets but never contain them, so
 * they are safe to store and display.
 *
 * @param cluster the ComputeCluster that writes the rows; null for the table's {@code
 *     stream_cluster}
 * @param suspend whether the source is not read
 * @param resync an arbitrary value; changing it discards the offsets
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record StreamSettings(
    @Nullable KafkaSettings kafka,
    @Nullable PostgresSettings postgres,
    @Nullable BucketSettings bucket,
    @Nullable String cluster,
    boolean suspend,
    @Nullable String resync) {
  private static final int JSON_LENGTH_MAX = 32_768;

  /**
   * Parses and validates the JSON settings of {@code CREATE STREAM}, without any network access.
   *
   * @throws WeirException INVALID_RESOURCE
   */
  public static StreamSettings parse(String json) {
    if (json.length() > JSON_LENGTH_MAX) {
      throw invalid("they are longer than " + JSON_LENGTH_MAX + " characters");
    }
    StreamSettings settings;
    try {
      settings = JsonMappers.STRICT.readValue(json, StreamSettings.class);
    } catch (JsonProcessingException e) {
      throw invalid(describe(e));
    }
    if (settings == null) {
      throw invalid("the text is not a JSON object");
    }
    settings.check();
    return settings;
  }

  /** Avoids the JSON parser's own message, which names Java classes and may quote a password. */
  private static String describe(JsonProcessingException failure) {
    if (!(failure instanceof JsonMappingException mapping) || mapping.getPath().isEmpty()) {
      return "the text is not a JSON object";
    }
    String path =
        mapping.getPath().stream()
            .map(JsonMappingException.Reference::getFieldName)
            .filter(Objects::nonNull)
            .collect(Collectors.joining("."));
    return failure instanceof UnrecognizedPropertyException
        ? "there is no setting " + path
        : "the value of " + path + " is not valid";
  }

  private void check() {
    if (Stream.of(kafka, postgres, bucket).filter(Objects::nonNull).count() != 1) {
      throw invalid("a stream needs exactly one of kafka, postgres and bucket");
    }
    if (kafka != null) {
      kafka.check();
    } else if (postgres != null) {
      postgres.check();
    } else {
      Objects.requireNonNull(bucket).check();
    }
  }

  /** Returns stored settings in which each {@link RemovedFileOption} is replaced. */
  public StreamSettings withMigratedOptions() {
    if (bucket == null) {
      return this;
    }
    BucketSettings migrated =
        new BucketSettings(
            bucket.prefix(),
            bucket.glob(),
            RemovedFileOption.migrate(bucket.options()),
            bucket.pollIntervalSeconds(),
            bucket.table(),
            bucket.connection(),
            bucket.maxRejectedPercent());
    return new StreamSettings(kafka, postgres, migrated, cluster, suspend, resync);
  }

  /** Returns the name of the source's field: kafka, postgres or bucket. */
  public String kind() {
    return kafka != null ? "kafka" : postgres != null ? "postgres" : "bucket";
  }

  /** Returns the name of the topic, connection or prefix. */
  public String origin() {
    if (kafka != null) {
      return kafka.topic();
    }
    return postgres != null ? postgres.connection() : Objects.requireNonNull(bucket).origin();
  }

  /** Returns whether a row that only the commit can reject must fail that commit. */
  public boolean commitsStrictly() {
    return kafka != null && RejectionLimit.toleratesNone(kafka.maxRejectedPercent());
  }

  /** Returns the tables that the Stream writes. */
  public List<TableIdentifier> targets() {
    if (postgres != null) {
      return postgres.sourceTables().stream().map(postgres::target).toList();
    }
    return List.of(kafka != null ? kafka.target() : Objects.requireNonNull(bucket).target());
  }

  /** Returns whether offsets that were stored under {@code other} are valid for these settings. */
  public boolean sharesOffsetsWith(StreamSettings other) {
    if (!kind().equals(other.kind()) || !origin().equals(other.origin())) {
      return false;
    }
    return postgres != null && other.postgres != null
        ? postgres.namespace().equals(other.postgres.namespace())
            && Objects.equals(postgres.publication(), other.postgres.publication())
        : targets().equals(other.targets());
  }

  private static WeirException invalid(String cause) {
    return StreamErrors.invalid(
        "invalid stream settings: " + cause,
        "Write {\"bucket\": {\"prefix\": …, \"table\": …}}, or see docs/using/streams.md.");
  }
}
