package dev.weir.engine.write.segment;

import static dev.weir.engine.write.segment.TestingSegments.build;
import static dev.weir.engine.write.segment.TestingSegments.table;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.metadata.ColumnDefaults;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArrowRowDecoderTest {
  private static final SegmentSchema NAMES =
      SegmentSchema.of(
          table("id BIGINT", "name VARCHAR NOT NULL", "state VARCHAR"),
          Map.of(ColumnDefaults.PREFIX + 3, "'new'"));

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
  void shouldLeaveOnlyTheAbsentFieldsOfAnUpdateUnchanged() throws Exception {
    Segment segment =
        decode(
            NAMES,
            segments.arrow("SELECT 1::BIGINT AS id, NULL::VARCHAR AS state, 'update' AS _op"));

    segments.load(segment);

    assertThat(segment.count(Operation.UPDATE)).isOne();
    assertThat(segments.query("SELECT unchanged::VARCHAR, defaults IS NULL FROM s"))
        .containsExactly("[2]|true");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          BOOLEAN       | i % 2 = 0
          INTEGER       | i::INTEGER
          INTEGER       | (i % 200)::UTINYINT
          DECIMAL(20,0) | (18446744073709551615 - i)::UBIGINT
          DECIMAL(38,2) | (99999999999999999999999999999999999 - i)::DECIMAL(38,2) * (1 - i % 2 * 2)
          DECIMAL(9,3)  | (i / 4)::DECIMAL(18,2)
          FLOAT         | (i / 7)::FLOAT
          DOUBLE        | (i / 7)::FLOAT
          VARCHAR       | concat('é😀', i)
          VARCHAR       | ['a', 'b'][i % 2 + 1]::ENUM('a', 'b')
          BLOB          | from_hex(md5(i::VARCHAR))
          UUID          | md5(i::VARCHAR)::UUID
          DATE          | if(i = 1, 'infinity', DATE '1969-01-01' + i::INTEGER)
          TIME          | TIME '00:00' + to_microseconds(i * 1000003)
          TIMESTAMP     | make_timestamp(i * -1000003)
          TIMESTAMP     | make_timestamp(i * -1000003)::TIMESTAMP_NS
          TIMESTAMPTZ   | make_timestamp(i * 1000003)::TIMESTAMPTZ
          BIGINT[][]    | [[i, NULL], NULL, range(i % 3)]
          BIGINT[]      | [i, 1]::INTEGER[2]
          MAP(VARCHAR, BIGINT[]) | MAP {concat('k', i): [i], 'n': NULL}
          STRUCT(f101 BIGINT, f102 VARCHAR) | {'f101': i, 'f102': NULL::VARCHAR}
          """)
  void shouldStoreTheSameValuesByColumnAndByRow(String type, String value) throws Exception {
    segments.query(
        "CREATE OR REPLACE TABLE input AS SELECT i AS id, if(i % 5 = 4, NULL, %s) AS x FROM range(2500) t(i)"
            .replace("%s", value));
    SegmentSchema schema = SegmentSchema.of(table("id BIGINT", "x " + type), Map.of());

    // The NULL key makes the decoder convert the first batch row by row.
    Segment segment = decode(schema, segments.arrow("SELECT nullif(id, 7) AS id, x FROM input"));

    assertThat(segment.rejections()).extracting(Rejection::row).containsExactly(8);
    segments.load(segment);
    assertThat(
            segments.query(
                "SELECT count(*) FROM s JOIN input ON f1 = id AND seq = id WHERE f2::%1$s IS NOT DISTINCT FROM x::%1$s"
                    .formatted(type)))
        .containsExactly("2499");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          INTEGER      | 3000000000                                    | out of range
          FLOAT        | 0.123456789::DOUBLE                           | without loss
          DECIMAL(4,1) | 0.25::DOUBLE                                  | without loss
          TIMESTAMP    | TIMESTAMP_NS '2026-01-01 00:00:00.000000001'  | without loss
          TIMESTAMP    | 5                                             | not a valid TIMESTAMP
          BIGINT       | INTERVAL 1 DAY                                | not a valid BIGINT
          """)
  void shouldRejectAValueThatDoesNotFit(String type, String value, String reason) throws Exception {
    SegmentSchema schema = SegmentSchema.of(table("id BIGINT", "x " + type), Map.of());

    Segment segment = decode(schema, segments.arrow("SELECT 1 AS id, " + value + " AS x"));

    assertThat(segment.rejections())
        .singleElement()
        .extracting(Rejection::reason)
        .asString()
        .contains(reason);
  }

  @Test
  void shouldApplyMarkersAndDefaults() throws Exception {
    String rows = "FROM (VALUES (1::BIGINT, 'a', NULL), (2, NULL, 'delete')%s) t(id, name, _op)";

    for (String invalidRow : List.of("", ", (3, NULL, 'upsert')")) {
      Segment segment = decode(NAMES, segments.arrow(rows.formatted(invalidRow)));

      segments.load(segment);
      assertThat(segment.contains(Operation.DELETE)).isTrue();
      assertThat(segments.query("SELECT f1, op, defaults FROM s WHERE op < 3 ORDER BY seq"))
          .containsExactly("1|0|[3]", "2|1|null");
      assertThat(segment.rejectedRows()).isEqualTo(invalidRow.isEmpty() ? 0 : 1);
    }
    assertThat(segments.query("SELECT raw FROM s WHERE op = 3"))
        .containsExactly("{\"id\":3,\"name\":null,\"_op\":\"upsert\"}");
  }

  @Test
  void shouldRejectARowThatNeedsASequence() throws Exception {
    SegmentSchema schema =
        SegmentSchema.of(
            table("id BIGINT", "n BIGINT"), Map.of(ColumnDefaults.PREFIX + 2, "nextval('a.s')"));

    assertThat(decode(schema, segments.arrow("SELECT 1 AS id")).rejectedRows()).isOne();
    assertThat(decode(schema, segments.arrow("SELECT 1 AS id, 2 AS n")).rejectedRows()).isZero();
  }

  @Test
  void shouldRefuseATruncatedOrForeignStream() throws Exception {
    byte[] stream = segments.arrow("SELECT i AS id, 'a' AS name FROM range(100) t(i)");

    for (byte[] invalid :
        List.of(
            Arrays.copyOf(stream, stream.length - 50),
            Arrays.copyOf(stream, stream.length + 1),
            "{\"id\": 1}".getBytes(StandardCharsets.UTF_8))) {
      assertThatThrownBy(() -> decode(NAMES, invalid)).hasMessageContaining("not valid Arrow data");
    }
  }

  @Test
  void shouldLimitTheExpansionOfADictionary() throws Exception {
    String text = "'" + "x".repeat(10_000) + "'";
    byte[] stream =
        segments.arrow(
            "SELECT i AS id, %1$s::ENUM(%1$s) AS name FROM range(2000) t(i)".formatted(text));

    try (SegmentBuilder builder = new SegmentBuilder(NAMES, "test", 1 << 20, _ -> {})) {
      assertThatThrownBy(() -> new ArrowRowDecoder(builder).addStream(stream, Operation.UPSERT))
          .hasMessageContaining("exceeds 1 MiB");
    }
  }

  /** A damaged stream must be refused, or yield a segment whose values DuckDB can all print. */
  @Test
  void shouldNeverPassDamagedBuffersToDuckDb() throws Exception {
    SegmentSchema schema =
        SegmentSchema.of(
            table("id BIGINT", "s VARCHAR", "d DECIMAL(9,2)", "t TIME", "l VARCHAR[]"), Map.of());
    byte[] valid =
        segments.arrow(
            "SELECT i AS id, concat('é', i) AS s, i::DECIMAL(9,2) AS d, TIME '01:00' AS t, [s] AS l FROM range(20) t(i)");
    Random random = new Random(40);
    List<Segment> accepted = new ArrayList<>();

    for (int run = 0; run < 1_000; run++) {
      byte[] damaged = valid.clone();
      damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
      try (SegmentBuilder builder = new SegmentBuilder(schema, "test", 1 << 20, _ -> {})) {
        new ArrowRowDecoder(builder).addStream(damaged, Operation.UPSERT);
        accepted.add(builder.build());
      } catch (WeirException refused) {
        assertThat(refused.code()).isIn(ErrorCode.BAD_REQUEST, ErrorCode.BODY_TOO_LARGE);
      }
    }

    assertThat(accepted).hasSizeBetween(100, 999);
    List<SegmentRef> refs = segments.store.put(segments.objects.locationOf("t"), accepted);
    segments.load(SegmentReader.open(segments.store, refs, segments.allocator).getFirst());
    assertThat(
            segments.query(
                "SELECT bool_and(decode(encode(s::VARCHAR)) <> ''), max(abs(f3)) < 1e7, max(f4) <= TIME '24:00:00' FROM s"))
        .containsExactly("true|true|true");
  }

  private static Segment decode(SegmentSchema schema, byte[] stream) {
    return build(
        schema, builder -> new ArrowRowDecoder(builder).addStream(stream, Operation.UPSERT));
  }
}
