package dev.weir.engine.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.upload.FileOption;
import dev.weir.formats.RowFile;
import dev.weir.formats.RowFile.FaultPolicy;
import dev.weir.formats.source.TextOptions;
import dev.weir.sql.SqlText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the parallel reader with the sequential reader, up to the values that DuckDB casts. */
class CleanFileDifferentialTest {
  private static final int SEQUENTIAL = 0;

  @TempDir Path folder;
  private Path file;
  private Connection duckDb;

  /** The types, rejected rows, rows, warnings and error of a load. */
  private record Outcome(List<Object> observed, boolean clean) {}

  @BeforeEach
  void open() throws SQLException {
    file = folder.resolve("input");
    duckDb = DriverManager.getConnection("jdbc:duckdb:");
  }

  @AfterEach
  void close() throws SQLException {
    duckDb.close();
  }

  @Test
  void shouldReadRandomFilesAlike() throws Exception {
    compareSeeds(0, 240);
  }

  @Test
  @Tag("long")
  void shouldReadManyRandomFilesAlike() throws Exception {
    compareSeeds(240, 3_000);
  }

  @Test
  void shouldFindRowsFarIntoTheFile() throws Exception {
    String rows = "id,state,price\n" + "1,open,2.50\n".repeat(22_000);
    Map<String, String> types = Map.of("id", "INTEGER", "price", "DECIMAL(9,2)");
    for (String late : List.of("2,Total,1", "2,open,1.005", "03,open,1", "3,NULL,1")) {
      Files.writeString(file, rows + late + "\n");

      Outcome parallel = read(false, Map.of(), types, 4_096);

      assertThat(parallel.observed())
          .isEqualTo(read(false, Map.of(), types, SEQUENTIAL).observed());
      assertThat(parallel.observed().getLast().toString()).contains("line 22002");
    }
  }

  @Test
  void shouldReadRareValuesAlike() throws Exception {
    for (String value :
        List.of(
            "{\"id\":2}",
            "\"a\\u0000b\\/\\\\\"",
            "\"\\ufeff\\uffff\\u2028\\u001f\"",
            "[NaN,1e999,-0,]",
            "[".repeat(499) + "]".repeat(499),
            "9".repeat(39),
            "-9223372036854775808",
            "-0e-99",
            "\"9999-12-31T23:59:59.999999-14:59\"",
            "\"1000-01-01T00:00:00Z\"")) {
      String row = "{\"id\":1,\"v\":" + value + "}";
      Files.writeString(file, "[" + (row + ", ").repeat(8_000 / row.length()) + row + "]");
      assertReadAlike(true, value);
    }
    for (String value : List.of(" ", "\ufeff", "a\\", "\"\"\"\"", "\"\1\"", "\"\r\r\n\"", "tRuE")) {
      Files.writeString(file, "v,id,w\n" + (value + ",1," + value + "\r\n").repeat(500));
      assertReadAlike(false, value);
    }
  }

  private void assertReadAlike(boolean json, String value) throws Exception {
    // Without an encoding, a file with many control characters is refused as binary.
    Map<FileOption, String> options = Map.of(FileOption.ENCODING, "utf-8");
    Outcome parallel = read(json, options, Map.of(), 1_500);
    assertThat(parallel.observed())
        .as(value)
        .isEqualTo(read(json, options, Map.of(), SEQUENTIAL).observed());
    assertThat(parallel.clean()).as("%s is read in parallel", value).isTrue();
  }

  @Test
  void shouldCheckAFileAgainThatChangedAfterProfiling() throws Exception {
    RowFile rows = openNumbers();
    assertThat(rows.inferType(0)).isEqualTo("BIGINT");
    assertThat(rows.isClean()).isTrue();

    Files.writeString(file, Files.readString(file).replaceFirst("123", "1.5"));

    assertThatThrownBy(() -> reader(rows, new ArrayList<>()).relation(name -> null))
        .hasMessageContaining("line 2, column id: '1.5' is not a valid BIGINT");
  }

  @Test
  void shouldParseUniformJsonOnlyOnce() throws Exception {
    Files.writeString(file, "{\"id\":1,\"v\":\"a,b\"}\n\n".repeat(500));
    TextOptions options = TextOptions.of(Map.of(), FileOption.Tool.REST);
    RowFile rows =
        RowFile.openJson(file, options, FaultPolicy.FAIL, false, folder.resolve("copy"), 1_500);

    Files.delete(file);

    String relation = reader(rows, new ArrayList<>()).relation(name -> null);
    assertThat(query("SELECT concat_ws('|', *COLUMNS(*)) FROM " + relation))
        .hasSize(500)
        .endsWith("499|999|1|a,b");
  }

  @Test
  void shouldReadJsonAlikeWhoseKeysChangeInALaterBlock() throws Exception {
    for (String late :
        List.of("{\"v\":2,\"id\":1}", "{\"v\":2}", "{\"id\":1,\"v\":2,\"w\":3}", "{}")) {
      Files.writeString(file, "{\"id\":1,\"v\":2}\n".repeat(300) + (late + "\n").repeat(1_200));
      assertReadAlike(true, late);
    }
  }

  @Test
  void shouldStopWhenInterrupted() throws Exception {
    RowFile rows = openNumbers();
    Thread.currentThread().interrupt();
    try {
      assertThatThrownBy(rows::hasRows).hasMessageContaining("the load was cancelled");
    } finally {
      assertThat(Thread.interrupted()).isTrue();
    }
  }

  private RowFile openNumbers() throws IOException {
    Files.writeString(file, "id\n" + "123\n".repeat(70_000));
    return RowFile.open(
        file, TextOptions.of(Map.of(), FileOption.Tool.REST), Set.of("id"), FaultPolicy.FAIL);
  }

  private void compareSeeds(int from, int to) throws Exception {
    int cleanCount = 0;
    for (int seed = from; seed < to; seed++) {
      Random random = Random.from(new SplittableRandom(seed));
      TestingLoadFile input = new TestingLoadFile(random);
      boolean defective = seed % 4 > 0;
      if (defective) {
        input.addDefects();
      }
      input.writeTo(file);

      Outcome sequential = read(input.isJson(), input.options(), input.types(), SEQUENTIAL);
      Outcome parallel =
          read(input.isJson(), input.options(), input.types(), random.nextInt(300, 900));

      assertThat(parallel.observed())
          .as("seed %d", seed)
          .containsExactlyElementsOf(sequential.observed());
      assertThat(sequential.clean()).isFalse();
      assertThat(parallel.clean() || defective).as("seed %d is read in parallel", seed).isTrue();
      cleanCount += parallel.clean() ? 1 : 0;
    }
    assertThat(100 * cleanCount / (to - from)).as("percentage read in parallel").isBetween(50, 90);
  }

  private Outcome read(
      boolean json, Map<FileOption, String> specified, Map<String, String> types, int blockBytes)
      throws Exception {
    TextOptions options = TextOptions.of(specified, FileOption.Tool.REST);
    FaultPolicy faults = options.rejectRows() ? FaultPolicy.SKIP : FaultPolicy.FAIL;
    List<Object> observed = new ArrayList<>();
    try {
      RowFile rows =
          json
              ? RowFile.openJson(file, options, faults, false, folder.resolve("copy"), blockBytes)
              : RowFile.open(file, options, Set.of("id"), faults, blockBytes);
      RowFileReader reader = reader(rows, observed);
      StringJoiner values =
          new StringJoiner(", ").add(reader.rowNumber()).add(reader.lineExpression());
      for (Map.Entry<String, String> column : reader.columns()) {
        int index = rows.names().indexOf(column.getKey());
        observed.add(
            Arrays.asList(
                column,
                rows.isNested(index),
                rows.hasValues(index),
                rows.explainText(index, "DATE", "other")));
        values.add(
            SqlText.name(column.getKey())
                + "::"
                + types.getOrDefault(column.getKey(), column.getValue()));
      }
      observed.addAll(
          query("SELECT row(" + values + ")::VARCHAR FROM " + reader.relation(types::get)));
      observed.add(List.of(reader.countRows(), reader.effectiveOptions(), reader.notes()));
      return new Outcome(observed, rows.isClean());
    } catch (WeirException failure) {
      observed.add(failure.code() + failure.getMessage() + failure.hint());
    } catch (SQLException failure) {
      observed.add(failure.getMessage());
    }
    return new Outcome(observed, false);
  }

  private RowFileReader reader(RowFile rows, List<Object> rejects) {
    return new RowFileReader(
        rows,
        Map::of,
        folder.resolve("copy"),
        (line, column, reason, row) -> rejects.add(List.of(line, column, reason, row)));
  }

  private List<String> query(String sql) throws SQLException {
    List<String> rows = new ArrayList<>();
    try (Statement statement = duckDb.createStatement();
        ResultSet result = statement.executeQuery(sql)) {
      while (result.next()) {
        rows.add(result.getString(1));
      }
    }
    return rows;
  }
}
