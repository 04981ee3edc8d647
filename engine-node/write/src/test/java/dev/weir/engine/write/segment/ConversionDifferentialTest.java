package dev.weir.engine.write.segment;

import static dev.weir.engine.write.segment.TestingSegments.build;
import static dev.weir.engine.write.segment.TestingSegments.json;
import static dev.weir.engine.write.segment.TestingSegments.table;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compares conversion with DuckDB's casts on seeded random input. A value that DuckDB prints must
 * be accepted unchanged, and any accepted string must have the value of DuckDB's cast.
 */
class ConversionDifferentialTest {
  private static final int VALUES = 1_500;
  private static final String ALPHABET = "0123456789012345.-+eE: TZ";

  private static TestingSegments segments;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    segments = new TestingSegments(directory);
  }

  @AfterAll
  static void stop() throws Exception {
    segments.close();
  }

  /** The expressions derive a value from {@code h}, a pseudorandom BIGINT. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          BOOLEAN        | h % 2 = 0
          INTEGER        | h >> (32 + i % 32)
          BIGINT         | h >> (i % 64)
          FLOAT          | h * pow(10, i % 80 - 62)
          DOUBLE         | h * pow(10, i % 610 - 323)
          DECIMAL(9,4)   | (h % 1000000000) * 0.0001
          DECIMAL(38,10) | concat(h, abs(h) % 1000000000, '.', abs(h) % 10000000000)
          DATE           | DATE '0001-01-01' + (abs(h) % 4000000)::INTEGER
          TIME           | TIME '00:00' + to_microseconds(abs(h) % 86400000000)
          TIMESTAMP      | make_timestamp(h % 60000000000000000)
          TIMESTAMPTZ    | make_timestamp(h % 10000000000000000)
          UUID           | md5(h::VARCHAR)
          VARCHAR        | concat(chr(1 + (abs(h) % 55000)::INTEGER), '"\\?', chr(65536 + i::INTEGER))
          """)
  void shouldAgreeOnScalars(String type, String value) throws Exception {
    generate(type, value);
    assertJsonRoundTrip(type);

    List<String> texts =
        new ArrayList<>(segments.query("SELECT x::VARCHAR FROM input WHERE x IS NOT NULL"));
    int printed = texts.size();
    Random random = new Random(type.hashCode());
    for (int i = 0; i < printed && !type.equals("VARCHAR"); i++) {
      texts.add(mutate(texts.get(i), random));
    }
    segments.load(
        build(
            SegmentSchema.of(table("id INTEGER", "x " + type, "text VARCHAR"), Map.of()),
            builder ->
                texts.forEach(
                    text ->
                        builder.add(
                            builder
                                .newRow(Operation.UPSERT)
                                .set("id", 1)
                                .set("x", text)
                                .set("text", text),
                            () -> "",
                            () -> text))));

    assertThat(segments.query("SELECT reason FROM s WHERE op = 3 AND seq < " + printed)).isEmpty();
    // Weir also accepts forms that DuckDB does not, such as a year with a plus sign.
    assertThat(
            segments.query(
                "SELECT f3, f2::VARCHAR FROM s WHERE op = 0 AND f2::%1$s <> TRY_CAST(f3 AS %1$s)"
                    .formatted(type)))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          BIGINT[][]                | [range(i % 4), NULL, [h, NULL]][1 : i % 4]
          MAP(BIGINT, VARCHAR[])    | MAP {h: [i::VARCHAR, NULL], i: NULL}
          STRUCT(f102 DOUBLE, f103 DATE[])[] | [{'f102': h / 3, 'f103': [DATE '2000-01-01' + i::INTEGER]}, NULL]
          """)
  void shouldAgreeOnNestedTypes(String type, String value) throws Exception {
    generate(type, value);
    assertJsonRoundTrip(type);
  }

  private static void generate(String type, String value) throws SQLException {
    segments.query(
        "CREATE OR REPLACE TABLE input AS SELECT i AS id, if(i %% 9 = 8, NULL, (%s)::%s) AS x"
                .formatted(value, type)
            + " FROM (SELECT i, (hash(i, 40)::HUGEINT - 9223372036854775808)::BIGINT AS h FROM range("
            + VALUES
            + ") t(i))");
  }

  private static void assertJsonRoundTrip(String type) throws IOException, SQLException {
    // DuckDB writes a decimal to JSON as a double.
    String value = type.startsWith("DECIMAL") ? "x" : "to_json(x)";
    String lines =
        String.join(
            "\n",
            segments.query(
                "SELECT printf('{\"id\":%d,\"x\":%s}', id, ifnull("
                    + value
                    + "::VARCHAR, 'null')) FROM input"));

    Segment segment = json(SegmentSchema.of(table("id BIGINT", "x " + type), Map.of()), lines);

    assertThat(segment.rejections()).isEmpty();
    segments.load(segment);
    assertThat(
            segments.query(
                "SELECT count(*) FROM s JOIN input ON f1 = id WHERE f2::%s IS NOT DISTINCT FROM x"
                    .formatted(type)))
        .containsExactly(Integer.toString(VALUES));
  }

  private static String mutate(String text, Random random) {
    int position = random.nextInt(text.length() + 1);
    char character = ALPHABET.charAt(random.nextInt(ALPHABET.length()));
    String rest = text.substring(Math.min(text.length(), position + random.nextInt(2)));
    return text.substring(0, position) + (random.nextInt(4) == 0 ? "" : character) + rest;
  }
}
