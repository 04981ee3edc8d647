package dev.weir.engine.federation.parquet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.engine.testing.TestingEngine;
import dev.weir.storage.s3.TestingForeignBucket;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.List;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.Util;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the values in Parquet directories with those of DuckDB's {@code read_parquet}. */
class ParquetValuesIT {
  private static TestingDirectories lake;
  private static TestingForeignBucket bucket;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    lake = new TestingDirectories(folder, 0);
    bucket = lake.bucket;
  }

  @AfterAll
  static void stop() throws Exception {
    lake.close();
  }

  @Test
  void shouldReadEveryType() throws Exception {
    bucket.writeParquet(
        "kinds/t/a.parquet",
        """
        SELECT true b, (-128)::TINYINT i8, 255::UTINYINT u8, 65535::USMALLINT u16, 4294967295::UINTEGER u32,
          18446744073709551615::UBIGINT u64, 'nan'::FLOAT f, 0.1::DOUBLE d, 1.25::DECIMAL(4,2) small,
          12345678901234567890.5::DECIMAL(38,4) big, 'é''"' "odd name.", '\\x00\\xFF'::BLOB bytes,
          '6f1c2d3e-0000-4000-8000-000000000001'::UUID u, DATE '0001-01-01' dt, TIME '23:59:59.25' tm,
          TIMESTAMP_MS '1969-12-31 23:59:59.999' ms, TIMESTAMP_NS '1969-12-31 23:59:59.999999' ns,
          TIMESTAMPTZ '2024-05-01 12:00:00.5+02' tz, 'a'::ENUM('a') e, [[1, NULL], [], NULL] l,
          {a: [{b: 4294967295::UINTEGER}], c: NULL::INT} s, MAP {'k': {v: 1}} m, 7 file_index
        UNION ALL BY NAME SELECT false b""");
    lake.connect("kinds");

    lake.assertLikeDuckDb(
        "kinds/t",
        "FROM @",
        "SELECT b FROM @ WHERE u32 > 5 AND u64 > 5 AND f > 1 AND ms < '1970-01-01' AND ns > '1969-12-31'");
  }

  @Test
  void shouldReadInt96AndListsOfTwoLevels() throws Exception {
    byte[] file;
    try (InputStream in = getClass().getResourceAsStream("int96.parquet")) {
      file = in.readAllBytes();
    }
    bucket.put("legacy/t/a.parquet", file);
    bucket.put("legacy/t/b.parquet", withTwoLevelList(file));
    lake.connect("legacy");

    assertThat(lake.rows("DESCRIBE legacy.main.t")).contains("below a microsecond");
    assertThat(lake.node.run("SELECT max(ts) FROM legacy.main.t").status().warnings())
        .singleElement()
        .asString()
        .contains("column ts of legacy.main.t");
    assertThat(lake.node.run("SELECT half FROM legacy.main.t").status().warnings()).isEmpty();
    QueryRequest flight = TestingEngine.request("FROM legacy.main.t").withReceivesWarnings(false);
    assertThatThrownBy(() -> lake.node.run(flight)).hasMessageContaining("column ts of");
    for (String prefix : new String[] {"SELECT half", "EXPLAIN SELECT ts", "DESCRIBE SELECT ts"}) {
      assertThat(lake.node.run(flight.withSql(prefix + " FROM legacy.main.t")).status().error())
          .isNull();
    }
    lake.assertLikeDuckDb("legacy/t", "FROM @", "SELECT half FROM @ WHERE ts > '2000-01-01'");
    FileVersion version = FileVersion.of(bucket.store().head("legacy/t/b.parquet").orElseThrow());
    assertThat(MappedFooter.read(bucket.store(), version).checksum())
        .as("if mapped footers change, increase StoredListings.FORMAT")
        .isEqualTo(1888654921);
  }

  /** Appends a footer in which the last column, a list, has the form that parquet-avro writes. */
  private static byte[] withTwoLevelList(byte[] file) throws IOException {
    int length = ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN).getInt(file.length - 8);
    FileMetaData footer =
        Util.readFileMetaData(new ByteArrayInputStream(file, file.length - 8 - length, length));
    footer.getSchema().remove(footer.getSchemaSize() - 2);
    footer.getSchema().getLast().setName("array").setRepetition_type(FieldRepetitionType.REPEATED);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(file);
    Util.writeFileMetaData(footer, out);
    out.write(
        ByteBuffer.allocate(8)
            .order(ByteOrder.LITTLE_ENDIAN)
            .putInt(out.size() - file.length)
            .put(file, 0, 4)
            .array());
    return out.toByteArray();
  }

  @Test
  void shouldRefuseOnlyTheColumnsThatWouldLoseDigits() {
    bucket.writeParquet(
        "lossy/t/p=1/a.parquet",
        "SELECT 1 id, TIMESTAMP_NS '2024-01-01 00:00:00.000000001' ns, [ns] nested, INTERVAL 1 DAY span");
    lake.connect("lossy");

    assertThat(lake.rows("SELECT id FROM lossy.main.t")).isEqualTo("[[1]]");
    lake.assertFails(
        "SELECT ns FROM lossy.main.t", ErrorCode.VALUE_ERROR, "column ns", "nanoseconds");
    for (String column : List.of("nested", "span")) {
      lake.assertFails(
          "SELECT " + column + " FROM lossy.main.t",
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "column " + column);
    }
  }

  @Test
  void shouldCombineSchemasByNameWhateverTheirFieldIds() throws Exception {
    bucket.writeParquet(
        "mixed/t/a.parquet",
        "SELECT 1 id, 2 other, 0.1::FLOAT f, 1.5::DECIMAL(3,1) d, {x: 1} s, [{x: 1}] l, 'a' gone, TIMESTAMP '2024-01-01' ts",
        "FIELD_IDS 'auto'");
    lake.connect("mixed");
    lake.assertLikeDuckDb("mixed/t", "FROM @");

    bucket.writeParquet(
        "mixed/t/b.parquet",
        "SELECT 3 other, 5000000000 \"ID\", 0.1::DOUBLE f, 0.125::DECIMAL(4,3) d, {y: 'b', x: 2} s,"
            + " [{y: 'b'}] l, 'new' added, TIMESTAMP_NS '2025-01-01' ts",
        "FIELD_IDS 'auto'");

    lake.assertLikeDuckDb(
        "mixed/t",
        "FROM @",
        "SELECT id FROM @ WHERE added IS NULL",
        "SELECT s.x FROM @ WHERE id > 4000000000",
        "SELECT id FROM @ WHERE d = 1.5 AND s.y IS NULL");
    bucket.writeParquet("mixed/t/c.parquet", "SELECT 0.5::DOUBLE id");
    lake.assertFails(
        "FROM mixed.main.t", ErrorCode.TYPE_MISMATCH, "id is DOUBLE", "t/c.parquet", "BIGINT");
  }

  @Test
  void shouldReadEscapedAndNullPartitionValues() throws Exception {
    bucket.writeParquet(
        "hive/t",
        """
        SELECT i AS id, ['a b', 'a+b', 'x/y=z', '100%', '%41', 'Zürich', 'it''s', '', NULL, '*?[', 'NULL'][i + 1] AS a,
          nullif(i % 3 - 1, 0) AS b, DATE '2024-02-28' + nullif(i % 4, 3)::INT AS c, '0' || i % 2 AS d,
          TIMESTAMP '2024-01-01 10:30:00' AS e
        FROM range(11) t(i)""",
        "PARTITION_BY (a, b, c, d, e)");
    lake.connect("hive");

    lake.assertLikeDuckDb(
        "hive/t",
        "FROM @",
        // DuckDB reads an escaped timestamp as a string.
        "SELECT DISTINCT typeof(COLUMNS(* EXCLUDE e)) FROM @",
        "SELECT id FROM @ WHERE a IN ('a+b', 'x/y=z', '%41', '')",
        "SELECT id FROM @ WHERE a IS NULL",
        "SELECT id FROM @ WHERE b < 0 OR c IS NULL",
        "SELECT id FROM @ WHERE b <> 1 AND c >= '2024-02-29'",
        "SELECT b, count(*) FROM @ GROUP BY b",
        "SELECT id FROM @ WHERE e > '2024-01-01' AND d = '01'");
  }

  @Test
  void shouldPreferThePathToAStoredPartitionColumn() throws Exception {
    bucket.writeParquet("moved/t/p=2/a.parquet", "SELECT 1 id, 1 p");
    lake.connect("moved");
    lake.assertLikeDuckDb("moved/t", "FROM @ WHERE p = 2");

    bucket.writeParquet("moved/t/p=a b+c/a.parquet", "SELECT 2 id");

    lake.assertLikeDuckDb("moved/t", "FROM @", "FROM @ WHERE p = '2'");
  }

  @Test
  void shouldPruneRowGroupsAndStreamATableThatExceedsTheCache() throws Exception {
    bucket.writeParquet(
        "wide/t",
        "SELECT i AS id, (i * 28000)::UINTEGER AS u, md5(i::VARCHAR) AS h, i % 2 AS p FROM range(150000) t(i)",
        "PARTITION_BY (p)",
        "ROW_GROUP_SIZE 4096",
        "COMPRESSION uncompressed");
    lake.connect("wide");

    lake.assertLikeDuckDb("wide/t", "FROM @ WHERE id = 77777");
    assertThat(metric("weir_file_cache_bytes")).isLessThan(TestingDirectories.CACHE_BYTES / 4.0);
    lake.assertLikeDuckDb(
        "wide/t",
        "SELECT count(*) n FROM @ WHERE u > 4000000000 AND p = 1",
        "SELECT p, sum(id) i, sum(u) u, sum(hash(h)) h FROM @ GROUP BY p");
    assertThat(metric("weir_file_cache_streamed_bytes_total")).isPositive();
  }

  private static Double metric(String name) {
    return lake.node.metrics().getSampleValue(name);
  }
}
