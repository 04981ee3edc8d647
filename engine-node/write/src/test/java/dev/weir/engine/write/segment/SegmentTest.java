package dev.weir.engine.write.segment;

import static dev.weir.engine.write.segment.TestingSegments.build;
import static dev.weir.engine.write.segment.TestingSegments.json;
import static dev.weir.engine.write.segment.TestingSegments.table;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.metadata.ColumnDefaults;
import dev.weir.storage.PutCondition;
import dev.weir.storage.iceberg.StreamOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SegmentTest {
  private static final SegmentSchema ORDERS =
      SegmentSchema.of(
          table("id BIGINT", "v BIGINT", "name VARCHAR NOT NULL", "state VARCHAR", "note VARCHAR"),
          Map.of(StreamOptions.VERSION_COLUMN, "v", ColumnDefaults.PREFIX + 4, "'new'"));

  private static TestingSegments segments;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    segments = new TestingSegments(directory);
  }

  @AfterAll
  static void stop() throws Exception {
    segments.close();
  }

  @Test
  void shouldStoreEachKindOfChangeInOrder() throws Exception {
    Segment segment =
        build(
            ORDERS,
            builder -> {
              ChangeRow upsert = builder.newRow(Operation.UPSERT).set("ID", 1).set("v", "7");
              builder.add(upsert.set("name", "a").setUnchanged("note"), () -> "", () -> "");
              builder.truncate();
              builder.add(builder.newRow(Operation.DELETE).set("id", 2L), () -> "", () -> "");
              builder.add(
                  builder.newRow(Operation.UPSERT).set("id", "x"), () -> "lsn 5", () -> "x");
            });

    segments.load(segment);

    assertThat(segments.query("SELECT * EXCLUDE (f4, f5) FROM s ORDER BY seq"))
        .containsExactly(
            "1|7|a|0|[4]|[5]|null|null|null|0",
            "null|null|null|2|null|null|null|null|null|1",
            "2|null|null|1|null|null|null|null|null|2",
            "null|null|null|3|null|null|TYPE_MISMATCH: column id: 'x' is not a valid BIGINT|lsn 5|x|3");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {"id":1,"v":1,"name":"a","nam":2}    | COLUMN_NOT_FOUND | no column 'nam'
          {"id":1,"v":1,"name":"a","ID":2}     | BAD_REQUEST      | 'ID' is repeated
          {"id":null,"v":1,"name":"a"}         | PRIMARY_KEY_NULL | id is NULL
          {"_op":"delete","v":1}               | PRIMARY_KEY_NULL | id is missing
          {"id":1,"v":null,"name":"a"}         | NULL_NOT_ALLOWED | version column v
          {"id":1,"v":1}                       | NULL_NOT_ALLOWED | name is missing
          {"id":1,"_op":"modify"}              | BAD_REQUEST      | not 'modify'
          {"id":1,"_op":"delete","_op":"upsert"} | BAD_REQUEST    | '_op' is repeated
          {"id":1,"v":1,"name":"a"             | BAD_REQUEST      | invalid JSON
          {"id":1,"v":1,"name":"a"} {}         | BAD_REQUEST      | more than one value
          [{"id":1}]                           | BAD_REQUEST      | not a JSON object
          {"id":1,"v":1,"name":"\\ud800"}      | VALUE_ERROR      | unpaired surrogate
          {"id":1e999999999,"v":1,"name":"a"}  | VALUE_ERROR      | out of range
          {"id":1e-999999999,"v":1,"name":"a"} | VALUE_ERROR      | without loss
          {"id":9223372036854775808}           | VALUE_ERROR      | out of range
          """)
  void shouldRejectOnlyTheInvalidRow(String line, ErrorCode code, String reason) throws Exception {
    String valid = "{\"id\":9223372036854775807,\"v\":1,\"name\":\"a\"}";

    Segment segment = json(ORDERS, "\uFEFF" + valid + "\r\n\n" + line + "\n" + valid);

    assertThat(segment.rejections())
        .singleElement()
        .satisfies(
            rejection -> {
              assertThat(rejection.row()).isEqualTo(2);
              assertThat(rejection.code()).isEqualTo(code);
              assertThat(rejection.reason()).contains(reason).doesNotContain("Source", "`");
            });
    segments.load(segment);
    assertThat(segments.query("SELECT f1, position, raw FROM s ORDER BY seq"))
        .containsExactly(
            Long.MAX_VALUE + "|null|null",
            "null|test, row 2|" + line,
            Long.MAX_VALUE + "|null|null");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          INTEGER       | 1.0                   | 1
          INTEGER       | 1.5                   | VALUE_ERROR
          INTEGER       | 2147483648            | VALUE_ERROR
          INTEGER       | true                  | TYPE_MISMATCH
          INTEGER       | "١"                   | TYPE_MISMATCH
          DOUBLE        | 0.10000000000000001   | 0.1
          DOUBLE        | -0.0                  | -0.0
          DOUBLE        | NaN                   | nan
          DOUBLE        | "1d"                  | TYPE_MISMATCH
          DOUBLE        | 9007199254740993      | VALUE_ERROR
          DOUBLE        | 1e-400                | VALUE_ERROR
          DOUBLE        | 1e400                 | VALUE_ERROR
          FLOAT         | 0.10000000149011612   | 0.1
          FLOAT         | 16777217              | VALUE_ERROR
          DECIMAL(38,9) | 12345678901234567890123456789.123456789 | 12345678901234567890123456789.123456789
          DECIMAL(4,2)  | 1.005                 | VALUE_ERROR
          DECIMAL(4,2)  | 100                   | VALUE_ERROR
          BOOLEAN       | 2                     | TYPE_MISMATCH
          VARCHAR       | {"a":[1.10,null]}     | {"a":[1.10,null]}
          DATE          | "2026-02-30"          | TYPE_MISMATCH
          DATE          | "2026-02-03T00:00:01" | VALUE_ERROR
          DATE          | "0044-03-15 BC"       | 0044-03-15 (BC)
          TIME          | "24:00:00"            | 24:00:00
          TIME          | "10:00:00+02"         | TYPE_MISMATCH
          TIMESTAMP     | 1700000000            | TYPE_MISMATCH
          TIMESTAMP     | "2026-01-01T00:00:00+01:00"       | VALUE_ERROR
          TIMESTAMP     | "2026-01-01T00:00:00.1234567"     | VALUE_ERROR
          TIMESTAMP     | "-infinity"                       | -infinity
          TIMESTAMPTZ   | "1969-12-31 23:59:59.999999-0130" | 1970-01-01 01:29:59.999999+00
          UUID          | "1-2-3-4-5"           | TYPE_MISMATCH
          BLOB          | "AP8="                | \\x00\\xFF
          BLOB          | "\\\\x00ff"           | \\x00\\xFF
          INTEGER[][]   | [[1],null,[],[null]]  | [[1], NULL, [], [NULL]]
          INTEGER[]     | "[1]"                 | [1]
          INTEGER[]     | [1,"x"]               | TYPE_MISMATCH
          MAP(INTEGER, DATE[]) | {"1":["2026-01-01"],"2":null} | {1=[2026-01-01], 2=NULL}
          MAP(INTEGER, DATE)   | {"1":null,"01":null}          | BAD_REQUEST
          STRUCT(a INTEGER, b VARCHAR) | {"B":"x"}             | {'f101': NULL, 'f102': x}
          STRUCT(a INTEGER)            | {"b":1}               | COLUMN_NOT_FOUND
          STRUCT(a INTEGER)            | {"a":1,"a":2}         | BAD_REQUEST
          """)
  void shouldConvertExactlyOrReject(String type, String value, String expected) throws Exception {
    SegmentSchema schema = SegmentSchema.of(table("id INTEGER", "x " + type), Map.of());

    segments.load(json(schema, "{\"id\":1,\"x\":" + value + "}"));

    assertThat(segments.query("SELECT coalesce(f2::VARCHAR, split_part(reason, ':', 1)) FROM s"))
        .containsExactly(expected);
  }

  @Test
  void shouldRejectInvalidUtf8AndDeepNesting() {
    byte[] overlong =
        "{\"id\":1,\"v\":1,\"name\":\"\u00c0\u00af\"}".getBytes(StandardCharsets.ISO_8859_1);
    byte[] deep = ("{\"name\":" + "[".repeat(100_000)).getBytes(StandardCharsets.UTF_8);

    Segment segment =
        build(
            ORDERS,
            builder -> {
              new JsonRowDecoder(builder).addLines(overlong, Operation.UPSERT);
              new JsonRowDecoder(builder).addLines(deep, Operation.UPSERT);
            });

    assertThat(segment.rejections())
        .extracting(Rejection::reason)
        .satisfiesExactly(
            first -> assertThat(first).contains("UTF-8"),
            second -> assertThat(second).contains("nesting depth"));
  }

  @Test
  void shouldRefuseALongLine() {
    assertThatThrownBy(() -> json(ORDERS, "x".repeat(JsonRowDecoder.LINE_BYTES_MAX + 1)))
        .hasMessage("row 1 is longer than 8 MiB");
  }

  @Test
  void shouldListOnlyTheFirstRejections() {
    Segment segment = json(ORDERS, "{}\n".repeat(150));

    assertThat(segment.rejectedRows()).isEqualTo(150);
    assertThat(segment.rejections()).hasSize(Segment.REJECTIONS_MAX);
  }

  @Test
  void shouldReadSelectedSegmentsOfSharedObjectsInLogOrder() throws Exception {
    String location = segments.objects.locationOf("t");
    List<SegmentRef> shared =
        segments.store.put(
            location, List.of(ids(0, 70_000), ids(-5, 0), ids(0, 0), ids(70_000, 70_010)));
    SegmentRef filtered = segments.store.put(location, ids(-9, -8).withRowFilter("id < 0"));
    SegmentRef last = segments.store.put(location, ids(70_010, 70_020));

    List<SegmentReader> readers =
        SegmentReader.open(
            segments.store,
            List.of(shared.get(0), shared.get(2), filtered, shared.get(3), last),
            segments.allocator);

    assertThat(readers).extracting(SegmentReader::rowFilter).containsExactly(null, "id < 0");
    assertThat(readers.getFirst().tableSchema().sameSchema(ORDERS.schema())).isTrue();
    segments.load(readers.getFirst());
    assertThat(segments.query("SELECT list(f1 ORDER BY seq) = range(70020) FROM s"))
        .containsExactly("true");
    assertThat(readers.getFirst().contains(Operation.DELETE)).isFalse();
    segments.load(readers.getLast());
    assertThat(segments.query("SELECT f1, seq >> 32 FROM s")).containsExactly("-9|2");
  }

  @Test
  void shouldReportATruncatedOrMissingObject() throws Exception {
    SegmentRef ref = segments.store.put(segments.objects.locationOf("t"), ids(0, 100));
    String key = segments.objects.keyOf(ref.location());

    segments.objects.put(
        key, segments.objects.readRange(key, 0, (int) ref.bytes() - 20), PutCondition.NONE);
    assertCorrupt(ref);
    segments.store.delete(List.of(ref.location()));
    assertCorrupt(ref);
  }

  private static void assertCorrupt(SegmentRef ref) throws IOException {
    try (SegmentReader reader =
        SegmentReader.open(segments.store, List.of(ref), segments.allocator).getFirst()) {
      assertThatThrownBy(reader::loadNextBatch)
          .isInstanceOfSatisfying(
              WeirException.class,
              failure -> assertThat(failure.code()).isEqualTo(ErrorCode.CORRUPT_DATA_FILE));
    }
  }

  private static Segment ids(int from, int to) {
    return build(
        ORDERS,
        builder -> {
          for (int id = from; id < to; id++) {
            ChangeRow row =
                builder.newRow(Operation.UPSERT).set("id", id).set("v", 1).set("name", "a");
            builder.add(row, () -> "", () -> "");
          }
        });
  }
}
