package dev.weir.engine.stream.kafka;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.stream.source.KafkaSettings.Format;
import dev.weir.engine.write.segment.ChangeRow;
import dev.weir.engine.write.segment.JsonRowDecoder;
import dev.weir.engine.write.segment.Operation;
import dev.weir.engine.write.segment.SegmentBuilder;
import dev.weir.storage.iceberg.StreamOptions;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.types.Types.NestedField;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/** Turns Kafka records into changes, and a record that it cannot into a rejected row. */
final class RecordDecoder {
  private static final int RECORD_BYTES_MAX = JsonRowDecoder.LINE_BYTES_MAX;

  private final Format format;
  private final ConnectValues values = new ConnectValues();

  /** By partition, the key of the last record if that was a delete event. */
  private final Map<Integer, byte[]> deletedKeys = new HashMap<>();

  private Schema schema;
  private List<NestedField> key;
  private Optional<NestedField> version;

  RecordDecoder(Format format, Table table) {
    this.format = format;
    setTable(table);
  }

  void setTable(Table table) {
    schema = table.schema();
    key = schema.identifierFieldIds().stream().map(schema::findField).toList();
    version = StreamOptions.versionColumn(schema, table.properties());
  }

  /** Returns the assumptions that were made about values. */
  List<String> warnings() {
    return values.warnings();
  }

  /**
   * Adds the changes of a record.
   *
   * @param partitions the number of partitions of the topic
   */
  void add(SegmentBuilder builder, ConsumerRecord<byte[], byte[]> record, int partitions) {
    byte[] deletedKey = deletedKeys.remove(record.partition());
    byte[] value = record.value();
    try {
      if (content(record).length > RECORD_BYTES_MAX) {
        throw new WeirException(
            ErrorCode.BODY_TOO_LARGE, "the record exceeds " + (RECORD_BYTES_MAX >> 20) + " MiB");
      } else if (value == null) {
        // Debezium repeats each delete as a tombstone, which alone survives log compaction.
        if (deletedKey == null || !Arrays.equals(deletedKey, record.key())) {
          add(builder, delete(builder, recordKey(record)), record);
        }
      } else if (format == Format.JSON) {
        new JsonRowDecoder(builder)
            .add(value, 0, value.length, Operation.UPSERT, () -> position(record));
      } else {
        addEvent(builder, ConnectJson.parse(value), record, partitions);
      }
    } catch (WeirException invalid) {
      builder.reject(invalid.code(), invalid.getMessage(), position(record), raw(record));
    }
  }

  private void addEvent(
      SegmentBuilder builder,
      ConnectJson event,
      ConsumerRecord<byte[], byte[]> record,
      int partitions) {
    ConnectJson before = event.field("before");
    switch (event.value().path("op").asText()) {
      case "c", "r", "u" -> {
        ConnectJson after = event.field("after");
        if (!after.value().isObject()) {
          throw invalid("the change event has no row in 'after'");
        }
        ChangeRow row = builder.newRow(Operation.UPSERT);
        after.value().fieldNames().forEachRemaining(name -> set(row, name, after.field(name)));
        if (add(builder, row, record) && hasKey(before) && !hasSameKey(before, after)) {
          add(builder, delete(builder, before), record);
        }
      }
      case "d" -> {
        ChangeRow row = delete(builder, hasKey(before) ? before : recordKey(record));
        add(builder, row, record);
        if (record.key() != null) {
          deletedKeys.put(record.partition(), record.key());
        }
      }
      case "t" -> {
        if (partitions > 1) {
          throw invalid(
              "a truncate event has no order relative to the topic's other partitions, so the"
                  + " table was not truncated");
        }
        builder.truncate();
      }
      default -> throw invalid("the record is not a Debezium event with the 'op' c, r, u, d or t");
    }
  }

  private boolean hasKey(ConnectJson row) {
    return key.stream().allMatch(column -> row.fieldIgnoringCase(column.name()).isPresent());
  }

  private boolean hasSameKey(ConnectJson before, ConnectJson after) {
    return key.stream()
        .map(NestedField::name)
        .allMatch(
            name ->
                before
                    .fieldIgnoringCase(name)
                    .value()
                    .equals(after.fieldIgnoringCase(name).value()));
  }

  /** Returns a delete of the key in a row or record key. Other fields may hold filler values. */
  private ChangeRow delete(SegmentBuilder builder, ConnectJson source) {
    ChangeRow row = builder.newRow(Operation.DELETE);
    if (!source.value().isObject()) {
      if (key.size() > 1) {
        throw invalid("the record key must be a JSON object with the columns of the primary key");
      }
      set(row, key.getFirst().name(), source);
      return row;
    }
    key.forEach(column -> set(row, column.name(), source.fieldIgnoringCase(column.name())));
    version.ifPresent(
        column -> {
          ConnectJson value = source.fieldIgnoringCase(column.name());
          // PostgreSQL's connector fills a NOT NULL column that the WAL lacks with zero.
          if (value.isPresent() && !ConnectValues.isFiller(value.value())) {
            set(row, column.name(), value);
          }
        });
    return row;
  }

  /** Parses a record key, which is a JSON object, a JSON string or plain text. */
  private static ConnectJson recordKey(ConsumerRecord<byte[], byte[]> record) {
    byte[] bytes = record.key();
    if (bytes == null || bytes.length > RECORD_BYTES_MAX) {
      throw new WeirException(ErrorCode.PRIMARY_KEY_NULL, "the delete has no usable key");
    }
    if (bytes.length > 0 && (bytes[0] == '{' || bytes[0] == '"')) {
      return ConnectJson.parse(bytes);
    }
    return ConnectJson.withoutSchema(TextNode.valueOf(ConnectJson.text(bytes)));
  }

  private void set(ChangeRow row, String name, ConnectJson field) {
    NestedField column =
        schema.asStruct().field(name) != null
            ? schema.asStruct().field(name)
            : schema.asStruct().caseInsensitiveField(name);
    JsonNode value = field.value();
    if (column == null || format == Format.JSON) {
      row.set(name, value);
    } else if (ConnectValues.isUnavailable(value)) {
      row.setUnchanged(name);
    } else {
      row.set(name, values.convert(column.name(), field, column.type()));
    }
  }

  private static boolean add(
      SegmentBuilder builder, ChangeRow row, ConsumerRecord<byte[], byte[]> record) {
    return builder.add(row, () -> position(record), () -> raw(record));
  }

  private static String position(ConsumerRecord<?, ?> record) {
    return "partition " + record.partition() + ", offset " + record.offset();
  }

  private static String raw(ConsumerRecord<byte[], byte[]> record) {
    byte[] content = content(record);
    return new String(
        content, 0, Math.min(content.length, RECORD_BYTES_MAX), StandardCharsets.UTF_8);
  }

  /** Returns the record's value, or the key of a tombstone. */
  private static byte[] content(ConsumerRecord<byte[], byte[]> record) {
    byte @Nullable [] content = record.value() == null ? record.key() : record.value();
    return Objects.requireNonNullElse(content, new byte[0]);
  }

  private static WeirException invalid(String reason) {
    return new WeirException(ErrorCode.BAD_REQUEST, reason);
  }
}
