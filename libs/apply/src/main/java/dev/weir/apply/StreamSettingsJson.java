package dev.weir.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.client.RestClient;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.upload.RemovedFileOption;
import dev.weir.crds.stream.BucketSource;
import dev.weir.crds.stream.KafkaOAuth;
import dev.weir.crds.stream.KafkaSource;
import dev.weir.crds.stream.PostgresSource;
import dev.weir.crds.stream.PostgresTableOptions;
import dev.weir.crds.stream.StreamSpec;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Builds the settings for CREATE STREAM. They equal those that SHOW STREAMS returns, so that an
 * unchanged Stream needs no statement.
 */
final class StreamSettingsJson {
  private StreamSettingsJson() {}

  static ObjectNode of(StreamSpec spec) {
    ObjectNode settings = RestClient.object().put("suspend", spec.suspend());
    if (spec.kafka() != null) {
      addKafka(spec.kafka(), settings.putObject("kafka"));
    }
    if (spec.postgres() != null) {
      addPostgres(spec.postgres(), settings.putObject("postgres"));
    }
    if (spec.bucket() != null) {
      addBucket(spec.bucket(), settings.putObject("bucket"));
    }
    if (spec.computeClusterRef() != null) {
      settings.put("cluster", spec.computeClusterRef().name());
    }
    if (spec.resync() != null) {
      settings.put("resync", spec.resync());
    }
    return settings;
  }

  private static void addKafka(KafkaSource kafka, ObjectNode to) {
    kafka.bootstrapServers().forEach(to.putArray("bootstrapServers")::add);
    to.put("topic", kafka.topic())
        .put("format", text(kafka.format()))
        .put("startPosition", text(kafka.startPosition()))
        .put("table", kafka.table())
        .put("requireTls", kafka.requireTls());
    if (kafka.tlsSecretRef() != null) {
      to.put("tlsSecret", kafka.tlsSecretRef().name());
    }
    if (kafka.sasl() != null) {
      to.put("saslMechanism", text(kafka.sasl().mechanism()));
      if (kafka.sasl().secretRef() != null) {
        to.put("saslSecret", kafka.sasl().secretRef().name());
      }
      if (kafka.sasl().oauth() != null) {
        addOAuth(kafka.sasl().oauth(), to.putObject("oauth"));
      }
      if (kafka.sasl().awsRegion() != null) {
        to.put("awsRegion", kafka.sasl().awsRegion());
      }
    }
    if (kafka.schemaRegistry() != null) {
      ObjectNode registry = to.putObject("schemaRegistry").put("url", kafka.schemaRegistry().url());
      if (kafka.schemaRegistry().secretRef() != null) {
        registry.put("secret", kafka.schemaRegistry().secretRef().name());
      }
    }
    if (kafka.unknownFields() != null) {
      to.put("unknownFields", text(kafka.unknownFields()));
    }
    if (kafka.maxRejectedPercent() != null) {
      to.put("maxRejectedPercent", kafka.maxRejectedPercent());
    }
    if (kafka.repaired() != null) {
      to.put("repaired", kafka.repaired());
    }
  }

  private static void addOAuth(KafkaOAuth oauth, ObjectNode to) {
    to.put("tokenUrl", oauth.tokenUrl());
    putUnlessEmpty(to, "scope", oauth.scope());
    putUnlessEmpty(to, "extensions", oauth.extensions());
  }

  private static void addPostgres(PostgresSource postgres, ObjectNode to) {
    to.put("connection", postgres.connection()).put("namespace", postgres.namespace());
    putUnlessEmpty(to, "tables", postgres.tables());
    putUnlessEmpty(to, "publication", postgres.publication());
    putUnlessEmpty(to, "excludeTables", postgres.excludeTables());
    for (PostgresTableOptions options : postgres.tableOptions()) {
      ObjectNode entry =
          to.withArrayProperty("tableOptions").addObject().put("table", options.table());
      putUnlessEmpty(entry, "target", options.target());
      putUnlessEmpty(entry, "excludeColumns", options.excludeColumns());
      putUnlessEmpty(entry, "columnTypes", options.columnTypes());
      if (options.appendOnly() != null) {
        entry.put("appendOnly", options.appendOnly());
      }
    }
  }

  private static void putUnlessEmpty(ObjectNode to, String name, @Nullable Object value) {
    JsonNode json = JsonMappers.STRICT.valueToTree(value);
    if (json.isTextual() ? !json.asText().isEmpty() : !json.isEmpty()) {
      to.set(name, json);
    }
  }

  private static void addBucket(BucketSource bucket, ObjectNode to) {
    to.put("prefix", bucket.prefix().endsWith("/") ? bucket.prefix() : bucket.prefix() + "/")
        .put("pollIntervalSeconds", bucket.pollIntervalSeconds())
        .put("table", bucket.table());
    if (bucket.connection() != null) {
      to.put("connection", bucket.connection());
    }
    if (bucket.maxRejectedPercent() != null) {
      to.put("maxRejectedPercent", bucket.maxRejectedPercent());
    }
    if (bucket.glob() != null) {
      to.put("glob", bucket.glob());
    }
    RemovedFileOption.migrate(bucket.options())
        .forEach((name, value) -> to.withObjectProperty("options").put(name, value));
    if (bucket.format() != null) {
      to.withObjectProperty("options")
          .put("format", bucket.format().name().toLowerCase(Locale.ROOT));
    }
  }

  private static String text(Enum<?> value) {
    return JsonMappers.STRICT.convertValue(value, String.class);
  }
}
