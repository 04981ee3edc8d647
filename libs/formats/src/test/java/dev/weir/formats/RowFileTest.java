package dev.weir.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.upload.FileOption;
import dev.weir.contracts.upload.FilePreview.FileNote;
import dev.weir.formats.source.CsvParser;
import dev.weir.formats.source.CsvSyntax;
import dev.weir.formats.source.FilePrefix;
import dev.weir.formats.source.RowCursor;
import dev.weir.formats.source.TextOptions;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests format detection on the same table written in many dialects and locales. */
class RowFileTest {
  private static final String RIVERS =
      "id,river,length,measured\n1,Loire,1006.5,2024-05-31\n2,Pô,652.25,2024-12-01\n";

  private static final List<String> RIVER_ROWS =
      List.of(
          "id BIGINT, river VARCHAR, length DOUBLE, measured DATE",
          "1|Loire|1006.5|2024-05-31",
          "2|Pô|652.25|2024-12-01");

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        RIVERS,
        "\ufeff" + RIVERS,
        "# measured by hand\n" + RIVERS,
        "```csv\n" + RIVERS + "```\n",
        "# a, b\n# c, d\n" + RIVERS,
        "Rivers of Europe\n\n" + RIVERS,
        "Rivers of Europe,,,\n,,,\n" + RIVERS,
        "sep=;\r\nid;river;length;measured\r\n1;Loire;1006,5;31.05.2024\r\n2;Pô;652,25;01.12.2024",
        "id;river;length;measured\n1;Loire;1.006,5;31/05/2024\n2;Pô;652,25;01/12/2024\n",
        "id\triver\tlength\tmeasured\n1\tLoire\t1,006.5\t2024/05/31\n2\tPô\t652.25\t2024/12/01\n",
        "id|river|length|measured\n"
            + "---|---|---|---\n"
            + "1|Loire|1006.5|2024-05-31\n"
            + "2|Pô|652.25|2024-12-01\n",
        "id, river, length, measured\n"
            + "1, Loire, 1006.5, \"May 31, 2024\"\n"
            + "2, Pô, 652.25, 1 Dec 2024\n",
        "id,river,length,measured\r\n"
            + "1,Loire,1006.5,2024-05-31\n"
            + "   \n"
            + ",,,\n"
            + "2,Pô,652.25,2024-12-01\r\n\r\n",
        "id,river,length,measured,\n1,Loire,1006.5,2024-05-31,\n2,Pô,652.25,2024-12-01,\n",
        "id,river,length,measured\r1,Loire,1006.5,2024-05-31\r2,Pô,652.25,2024-12-01\r",
        "'id','river','length','measured'\n"
            + "'1','Loire','1006.5','2024-05-31'\n"
            + "'2','Pô','652.25','2024-12-01'\n",
        "\"id\",\"river\",\"length\",\"measured\"\n"
            + "\"1\",\"Loire\",\"1006.5\",\"2024-05-31\"\n"
            + "2,Pô,652.25,2024-12-01\n"
      })
  void shouldReadTheSameRows(String text) throws IOException {
    assertThat(read(text.getBytes(StandardCharsets.UTF_8))).isEqualTo(RIVER_ROWS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16", "x-UTF-16LE-BOM", "windows-1252"})
  void shouldDetectTheCharacterSet(String charset) throws IOException {
    assertThat(read(RIVERS.getBytes(Charset.forName(charset)))).isEqualTo(RIVER_ROWS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"latin-1", "Latin1", "iso-8859-1", "cp1252", "ANSI", "windows-1252"})
  void shouldAcceptEveryAliasOfWindows1252(String name) throws IOException {
    byte[] text = RIVERS.getBytes(StandardCharsets.ISO_8859_1);
    assertThat(read(text, "encoding=" + name)).isEqualTo(RIVER_ROWS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"utf-16", "utf-16le", "utf-32"})
  void shouldRejectAWrongCharacterSet(String name) {
    byte[] text = "id,city\n1,Paris\n".getBytes(StandardCharsets.UTF_8);
    assertThatExceptionOfType(WeirException.class)
        .isThrownBy(() -> read(text, "encoding=" + name))
        .withMessageStartingWith("the file is not encoded in UTF-");
  }

  @Test
  void shouldReadJapaneseText() throws IOException {
    String text = "番号,商品名,価格\n1,りんごジュース,120\n2,緑茶とお菓子の詰め合わせ,350\n";
    assertThat(read(text.getBytes(Charset.forName("windows-31j"))))
        .containsExactly(
            "番号 BIGINT, 商品名 VARCHAR, 価格 BIGINT", "1|りんごジュース|120", "2|緑茶とお菓子の詰め合わせ|350");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "windows-1252"})
  void shouldDetectNonAsciiCharactersLateInTheFile(String charset) throws IOException {
    String text = "id,name\n" + "1,plain\n".repeat(200_000) + "2,café";
    assertThat(read(text.getBytes(charset))).hasSize(200_002).last().isEqualTo("2|café");
  }

  @Test
  void shouldDetectHeadersThatLookLikeData() throws IOException {
    String text = "region,2021,2022\nNorth,14,15\nSouth,3,9\n";
    assertThat(read(text)).first().isEqualTo("region VARCHAR, 2021 BIGINT, 2022 BIGINT");
    assertThat(read("14,15\n3,9\n")).hasSize(3).first().isEqualTo("column0 BIGINT, column1 BIGINT");
    // The table's column names identify the header.
    RowFile file = open("7,8\n1,2\n".getBytes(StandardCharsets.UTF_8), Set.of("8", "7"), false);
    assertThat(file.isNamed()).isTrue();
  }

  @Test
  void shouldDistinguishMissingFromEmptyValues() throws IOException {
    assertThat(read("a,b,c\nx,\"\",\ny,n/a,\"n/a\"\n"))
        .containsExactly("a VARCHAR, b VARCHAR, c VARCHAR", "x||null", "y|n/a|n/a");
    assertThat(read("a,b\nx,\"\"\ny,n/a\n", "null=n/a")).contains("x|", "y|null");
  }

  @ParameterizedTest
  @CsvSource({
    "00917, VARCHAR",
    "-3, BIGINT",
    "9223372036854775807, BIGINT",
    "92233720368547758070, 'DECIMAL(38,0)'",
    "1e3, DOUBLE",
    "0.12345678901234567891, 'DECIMAL(38,20)'",
    "NaN, DOUBLE",
    "12:30, VARCHAR",
    "true, VARCHAR"
  })
  void shouldInferTheTypeFromAllValues(String late, String type) throws IOException {
    String text = "id,value\n" + "1,5\n".repeat(3_000) + "2," + late + "\n";
    assertThat(read(text)).first().isEqualTo("id BIGINT, value " + type);
  }

  @Test
  void shouldResolveDatesAndTimesFromOtherValues() throws IOException {
    assertThat(read("a,b\n01/02/2024,13/02/2024\n"))
        .containsExactly("a DATE, b DATE", "2024-02-01|2024-02-13");
    assertThat(read("a,b\n1/2/2024 3:04 PM,2/28/2024\n"))
        .containsExactly("a TIMESTAMP, b DATE", "2024-01-02 15:04:00|2024-02-28");
    assertThat(read("a\n2024-02-01T10:00:00.123456789Z\n"))
        .containsExactly("a VARCHAR", "2024-02-01T10:00:00.123456789Z");
    assertThat(read("a\n2024-02-01T10:00:00.123456000Z\n"))
        .containsExactly("a TIMESTAMP WITH TIME ZONE", "2024-02-01 10:00:00.123456+00:00");
    assertThat(read("a\n01/02/2024\n", "dateFormat=mdy")).last().isEqualTo("2024-01-02");
    assertThat(read("a\n2024~01~02\n", "dateFormat=%Y~%d~%m")).last().isEqualTo("2024-02-01");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "a,b;1,01/02/2024 | line 2, column b: '01/02/2024' | --date-format dmy",
        "a;b~1;1.234 | line 2, column b: '1.234' | --decimal point",
        "n,t~1,2025-01-02T08:00+01~2,2025-01-02T08:00 | line 3, column t: '2025 | --time-zone UTC"
      })
  void shouldNotGuessAmbiguousFormats(String text, String place, String option) {
    String lines = text.contains("~") ? text.replace('~', '\n') : text.replace(';', '\n');
    assertThatExceptionOfType(WeirException.class)
        .isThrownBy(() -> read(lines))
        .withMessageContaining(place)
        .withMessageContaining(option);
  }

  @ParameterizedTest
  @CsvSource({
    "INTEGER, 3.7, false",
    "INTEGER, 3.0, true",
    "INTEGER, 3000000000, false",
    "BIGINT, '1,234,567', true",
    "'DECIMAL(6,2)', 12.50, true",
    "'DECIMAL(6,2)', 12345.5, false",
    "DATE, 2024-02-30, false",
    "DATE, 2024-02-29 10:00, false",
    "TIME, 9:05, true",
    "BOOLEAN, yes, true",
    "DOUBLE, x, false"
  })
  void shouldAcceptOnlyValuesThatFitTheColumnType(String type, String value, boolean fits)
      throws IOException {
    RowFile file =
        open(("a;b\nx;" + value + "\n").getBytes(StandardCharsets.UTF_8), Set.of(), true);
    List<ColumnFormat> formats = file.formats(Arrays.asList("VARCHAR", type), false);
    List<String> rejected = new ArrayList<>();
    var unused =
        file.copy(
            formats,
            folder.resolve("copy"),
            (line, column, reason, row) -> rejected.add(line + " " + column + " " + reason));
    assertThat(rejected)
        .isEqualTo(fits ? List.of() : List.of("2 b '" + value + "' is not a valid " + type));
  }

  @Test
  void shouldReportMalformedFiles() {
    for (Map.Entry<String, String> bad :
        Map.of(
                "", "empty",
                "a,b\n1,2\n3\n", "line 3: there is 1 value for 2 columns",
                "a,b\n1,\"2\n3,4\n", "line 2: a quote is opened and never closed",
                "a,b\n1,\"2\"x\n", "line 2: unexpected text after a closing quote",
                "GIF89a\u0000\u0001\u0000", "not a text file",
                "a,b\n1,caf\u00e9 cr\u00e8me\n", "not encoded in UTF-16")
            .entrySet()) {
      String option = bad.getValue().contains("UTF-16") ? "encoding=utf-16" : "skip=0";
      assertThatExceptionOfType(WeirException.class)
          .as(bad.getKey())
          .isThrownBy(() -> read(bad.getKey().getBytes(StandardCharsets.UTF_8), option))
          .withMessageContaining(bad.getValue());
    }
  }

  @Test
  void shouldReportFaultsInAPreview() throws IOException {
    Path path = Files.writeString(folder.resolve("p.csv"), "a,b\n1,2\n3\n5,6\n");
    RowFile file =
        RowFile.open(
            path,
            TextOptions.of(Map.of(), FileOption.Tool.REST),
            Set.of(),
            RowFile.FaultPolicy.REPORT);

    assertThat(file.preview(Collections.nCopies(2, null), 10))
        .containsExactly(List.of("1", "2"), List.of("5", "6"));
    assertThat(file.notes())
        .containsExactly(
            new FileNote(
                "line 3: there is 1 value for 2 columns", "onError", true, null, "3", null));
  }

  @Test
  void shouldCountAllFaultsOfAPreviewAndListTheFirst() throws IOException {
    RowFile file =
        openPreview("id,street\n" + "1,High Street\n2,Low Street\n3,Quay, 12\n".repeat(30));

    assertThat(file.preview(Collections.nCopies(2, null), 100)).hasSize(60);
    assertThat(file.notes()).hasSize(21);
    assertThat(file.notes().getFirst().message())
        .isEqualTo("30 rows cannot be read. The first 20 are listed.");
    assertThat(file.notes().get(1).text()).isEqualTo("3,Quay, 12");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {"NULL|NULL|NULL", "\\N|\\N|\\N", "NULL|\"NULL\"|", "NULL|null|"})
  void shouldProposeTheTextOfNullUnlessItIsDoubtful(
      String first, String second, @Nullable String proposed) throws IOException {
    RowFile file = openPreview("id,region\n1,North\n2,%s\n3,%s\n4,Null\n".formatted(first, second));

    assertThat(file.preview(Collections.nCopies(2, null), 10).get(1)).containsExactly("2", first);
    assertThat(file.notes()).extracting(FileNote::value).containsExactly(proposed);
    assertThat(file.notes().getFirst().message())
        .startsWith("line 3, column region: '" + first + "' is read as text");
  }

  private RowFile openPreview(String text) throws IOException {
    return RowFile.open(
        Files.writeString(folder.resolve("preview.csv"), text),
        TextOptions.of(Map.of(), FileOption.Tool.REST),
        Set.of(),
        RowFile.FaultPolicy.REPORT);
  }

  @Test
  void shouldReadWorkbooks() throws IOException {
    String rivers =
        "<row r=\"1\">%s</row><row r=\"3\">%s%s%s%s</row>"
                .formatted(
                    text("Rivers of Europe"),
                    text("id"),
                    text("river"),
                    text("length"),
                    text("measured"))
            + "<row r=\"4\"><c><v>1</v></c>%s<c><f>2*503.25</f><v>1006.5</v></c><c s=\"1\"><v>45443</v></c></row>"
                .formatted(text("Loire"))
            + "<row r=\"5\"><c><v>2</v></c>%s<c><v>652.25</v></c><c s=\"1\"><v>45627</v></c></row>"
                .formatted(text("Pô"));
    Map<String, String> sheets = new LinkedHashMap<>();
    sheets.put("Rivers", rivers);
    sheets.put(
        "Seen",
        "<row r=\"1\">" + text("at") + "</row><row r=\"2\"><c s=\"2\"><v>1.5</v></c></row>");
    Path book = TestingWorkbook.write(folder.resolve("book.xlsx"), sheets);

    assertThatExceptionOfType(WeirException.class)
        .isThrownBy(() -> readSheet(book))
        .withMessageContaining("--sheet Rivers");
    assertThat(readSheet(book, "sheet=Rivers")).isEqualTo(RIVER_ROWS);
    assertThat(
            readSheet(
                TestingWorkbook.write(
                    folder.resolve("one.xlsx"),
                    Map.of("Rivers", rivers, "Unused", "<row><c/></row>"))))
        .isEqualTo(RIVER_ROWS);
    assertThat(readSheet(book, "sheet=Seen"))
        .containsExactly("at TIMESTAMP", "1900-01-01 12:00:00");
    assertThatExceptionOfType(WeirException.class)
        .isThrownBy(() -> readSheet(book, "sheet=Lakes"))
        .satisfies(failure -> assertThat(failure.hint()).contains("Rivers, Seen"));
    byte[] locked = {
      (byte) 0xd0, (byte) 0xcf, 0x11, (byte) 0xe0, (byte) 0xa1, (byte) 0xb1, 0x1a, (byte) 0xe1
    };
    Path secret = Files.write(folder.resolve("secret.xlsx"), locked);
    assertThatExceptionOfType(WeirException.class)
        .isThrownBy(() -> readSheet(secret))
        .withMessageContaining("password");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "<c t='inlineStr'><is><t> | x | </t></is></c> | 1048576 bytes",
        "<c><v><![CDATA[ | 7 | ]]></v></c> | 1048576 bytes",
        "<c t='inlineStr'><is> | <r><t>run</t></r> | </is></c> | 1048576 characters",
        "<c note=' | x | '/> | 1048576 bytes",
        "<!-- | x | --> | 1048576 bytes",
        "<c | x | /> | 1048576 bytes",
        "<c> | <c> | </c> | 100 levels",
        "<c> | <n%d/> | </c> | 65536 characters of XML names"
      })
  void shouldRefuseOversizedContentOfAWorkbook(
      String open, String repeated, String close, String limit) throws IOException {
    StringBuilder row = new StringBuilder("<row>" + open);
    for (int i = 0; i < 1_100_000; i++) {
      row.append(repeated.replace("%d", Integer.toString(i)));
    }
    Path book =
        TestingWorkbook.write(folder.resolve("big.xlsx"), Map.of("Big", row + close + "</row>"));

    assertThatExceptionOfType(WeirException.class)
        .isThrownBy(() -> readSheet(book))
        .withMessageContaining("has more than " + limit);
  }

  @Test
  void shouldRefuseOversizedRows() throws IOException {
    String part = "x".repeat(1 << 19);
    int parts = RowCursor.ROW_LENGTH_MAX / part.length() + 1;
    Path book =
        TestingWorkbook.write(
            folder.resolve("wide.xlsx"),
            Map.of("Wide", "<row>" + text(part).repeat(parts) + "</row>"));
    String limit = "has more than " + RowCursor.ROW_LENGTH_MAX + " characters";

    assertThatExceptionOfType(WeirException.class)
        .isThrownBy(() -> readSheet(book))
        .withMessageEndingWith(limit);
    assertThatExceptionOfType(WeirException.class)
        .isThrownBy(() -> readJson("{\"a\":[" + ("\"" + part + "\",").repeat(parts) + "1]}"))
        .withMessageEndingWith(limit);
    assertThatExceptionOfType(WeirException.class)
        .isThrownBy(() -> readJson("{\"" + "k".repeat(1_001) + "\":1}"))
        .withMessageContaining("maximum allowed (1000)");
    assertThatExceptionOfType(WeirException.class)
        .isThrownBy(() -> read("a,b\n1,2\n3,4\n5" + ",".repeat(30_000)))
        .withMessage("line 4: there are more than 20000 values");
  }

  private static String text(String text) {
    return "<c t=\"inlineStr\"><is><t>" + text + "</t></is></c>";
  }

  private List<String> readSheet(Path book, String... options) throws IOException {
    TextOptions specified = options(options);
    return read(RowFile.openWorkbook(book, specified, Set.of(), RowFile.FaultPolicy.FAIL));
  }

  @Test
  void shouldReadJson() throws IOException {
    assertThat(readJson("{\"id\":1,\"day\":\"30-04-2025 10:06:21\"}\n{\"day\":null,\"id\":2}"))
        .containsExactly("id BIGINT, day TIMESTAMP", "1|2025-04-30 10:06:21", "2|null");
    assertThat(readJson("[{\"a\": \"7\", \"A\": \"\"}, {\"a\": \"8\", \"x\": [1, {}]}]"))
        .containsExactly("a VARCHAR, A_1 VARCHAR, x VARCHAR", "7||null", "8|null|[1,{}]");
    assertThat(readJson("{\"State\": 1}{\"state\": 2}")).containsExactly("State BIGINT", "1", "2");
    for (String bad : List.of("{\"a\":1,\"a\":2}", "[{\"a\": 1}, {\"a\":", "{\"a\":1}\n7", "")) {
      assertThatExceptionOfType(WeirException.class).as(bad).isThrownBy(() -> readJson(bad));
    }
  }

  @Test
  void shouldPreviewTheCompleteObjectsOfATruncatedArray() throws IOException {
    Path sent =
        Files.writeString(folder.resolve("sent"), "[{\"a\":1},{\"a\":2},{\"a\":{\"b\":3},\"c");
    FilePrefix.copy(sent, folder.resolve("part"), '}');

    RowFile file =
        RowFile.openJson(folder.resolve("part"), options(), RowFile.FaultPolicy.REPORT, true, null);

    assertThat(file.preview(Collections.nCopies(1, null), 10))
        .containsExactly(List.of("1"), List.of("2"));
  }

  @Test
  void shouldReadEveryKindOfCell() throws IOException {
    String cells =
        "<row>"
            + text("a")
            + text("b")
            + text("c")
            + text("d")
            + "</row><row>"
            + "<c s=\"3\"><v>1.5</v></c><c s=\"4\"><v>45443</v></c>"
            + "<c t=\"d\"><v>2025-06-07T00:00:00</v></c>"
            + text("x_x0009_y_x005F_x0009_")
            + "</row>";
    Path book = TestingWorkbook.write(folder.resolve("cells.xlsx"), Map.of("Cells", cells));

    assertThat(readSheet(book)).last().isEqualTo("36:00:00|2024-05-31|2025-06-07|x\ty_x0009_");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          yyyy-mm-dd hh:mm:ss "UTC"                   | 45443.5 | 2024-05-31 12:00:00+00:00
          yyyy-mm-dd hh:mm:ss "Europe/Oslo"           | 45443.5 | 2024-05-31 12:00:00+02:00
          yyyy-mm-dd hh:mm:ss "Europe/Oslo"           | 45292   | 2024-01-01 00:00:00+01:00
          yyyy-mm-dd hh:mm:ss "GMT-03:30"             | 45443.5 | 2024-05-31 12:00:00-03:30
          yyyy\\-mm\\-dd\\ hh:mm:ss\\ "Asia/Kolkata";@ | 45443.5 | 2024-05-31 12:00:00+05:30
          yyyy-mm-dd hh:mm:ss" Asia"\\/"Kolkata"      | 45443.5 | 2024-05-31 12:00:00+05:30
          yyyy-mm-dd"T"hh:mm:ss\\Z                    | 45443.5 | 2024-05-31 12:00:00+00:00
          yyyy-mm-dd hh:mm:ss "Africa/Monrovia"       | 25569.5 | 1970-01-01 12:44:30+00:00
          yyyy-mm-dd hh:mm "Uhr"                      | 45443.5 | 2024-05-31 12:00:00
          yyyy-mm-dd "UTC"                            | 45443   | 2024-05-31
          0 "UTC"                                     | 45443   | 45443
          """)
  void shouldReadTheTimeZoneThatACellFormatNames(String code, String stored, String expected)
      throws IOException {
    Path book = workbookWithFormat(code, stored);

    assertThat(readSheet(book)).last().isEqualTo(expected);
    if (expected.length() > "yyyy-mm-dd hh:mm:ss".length()) {
      assertThat(readSheet(book, "time_zone=America/Lima"))
          .containsExactly("at TIMESTAMP WITH TIME ZONE", expected);
    }
  }

  @Test
  void shouldRefuseCellsWhoseValueIsUnknown() throws IOException {
    Path book = workbookWithFormat("yyyy-mm-dd hh:mm:ss \"Europe/Oslo\"", "45592.1");
    String cells =
        "<row>"
            + text("n")
            + "</row><row><c><v>1</v></c></row><row><c r='A3'><f>A2*2</f></c></row>";
    Path formula = TestingWorkbook.write(folder.resolve("formula.xlsx"), Map.of("Sums", cells));

    assertThatExceptionOfType(WeirException.class)
        .isThrownBy(() -> readSheet(book))
        .withMessageContainingAll("line 2", "clock change");
    assertThatExceptionOfType(WeirException.class)
        .isThrownBy(() -> readSheet(formula))
        .withMessageStartingWith("line 3: the cell A3 has a formula");
  }

  @Test
  void shouldReadTheDecimalThatASpreadsheetShows() throws IOException {
    RowFile file =
        RowFile.openWorkbook(
            workbookWithFormat("0.00", "8.1999999999999993"),
            options(),
            Set.of(),
            RowFile.FaultPolicy.REPORT);

    assertThat(file.preview(List.of("DECIMAL(6,2)"), 10)).containsExactly(List.of("8.20"));
    assertThat(file.preview(List.of("FLOAT"), 10)).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
    k;n~a;4~b;7~Total;11                | line 4: 'Total'       | totals=skip       | totals=keep
    k;n~a;4 €~b;7 €~Total;11 €          | line 4: 'Total'       | totals=skip       | totals=keep
    k;n~a;1:30~b;2:00~Sum:;3:30         | line 4: 'Sum:'        | totals=skip       | totals=keep
    k;n~a;4~b;7~;11                     | line 4: '11'          | totals=skip       | totals=keep
    k;n~a;$9.50~b;($2.00)~Total due;$7.50 | line 4: 'Total due  | totals=skip       | totals=keep
    k;n~a;4~b;7~Printed on a Monday;    | line 4: 'Printed on   | skipFooter=1      | skipFooter=0
    k;n~;kg~a;4~b;7                     | line 2: 'kg'          | skipAfterHeader=1 | skipAfterHeader=0
    a;1.5;2.5~b;x;y~c;z;w               | line 1: '1.5'         | header=true       | header=false
    """)
  void shouldRefuseADoubtfulRowUntilAnOptionDecides(
      String rows, String place, String skip, String keep) throws IOException {
    String text = rows.replace('~', '\n');

    assertThatExceptionOfType(WeirException.class)
        .isThrownBy(() -> read(text))
        .withMessageStartingWith(place);
    assertThat(read(text, skip)).hasSize(1 + 2);
    assertThat(read(text, keep)).hasSize(1 + 3);
  }

  @Test
  void shouldLoadANameThatResemblesALabelBesideAnOptionalColumn() throws IOException {
    String text = "shop,n,note\nTotal Wine,4,\nAcme,7,late\nBolt,2,\nSum Total,9,\n";

    assertThat(read(text)).hasSize(1 + 4);
    assertThat(read(text + "Total,22,\n", "totals=skip")).isEqualTo(read(text));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "k,n\nEast,4\nEast,7\nEast Total,11\nWest,2\nWest Total,2\nGrand Total,13\n",
        "k,item,n\nEast,a,4\n,b,7\nEast Total,,11\nWest,a,2\nWest Total,,2\n"
      })
  void shouldFindSubtotals(String text) throws IOException {
    assertThatExceptionOfType(WeirException.class)
        .isThrownBy(() -> read(text))
        .withMessageStartingWith("line 4: 'East Total'");
    assertThat(read(text, "totals=skip")).hasSize(1 + 3);
  }

  @Test
  void shouldTellAColumnOfCodesFromUnits() throws IOException {
    assertThat(read("code,name\nA1,nut\n200,bolt\nB2,pin\n300,rod\n")).hasSize(1 + 4);
    assertThatExceptionOfType(WeirException.class)
        .isThrownBy(() -> read("k,n\n,kg\na,4\nb,n/a\n"))
        .withMessageContaining("a line of units");
  }

  @Test
  void shouldRefuseToSkipTotalsThatItDoesNotFind() {
    assertThatExceptionOfType(WeirException.class)
        .isThrownBy(() -> read("k,n\na,4\nb,7\nAverage,5.5\n", "totals=skip"))
        .withMessageContainingAll("No row of totals", "--skip-footer 1");
  }

  @Test
  void shouldRefuseToDropALineThatIsShapedLikeData() throws IOException {
    String text = "1,2\n3,4,5\n6,7,8\n";

    assertThatExceptionOfType(WeirException.class)
        .isThrownBy(() -> read(text))
        .withMessageContainingAll("line 1", "--skip 1");
    assertThat(read(text, "skip=1")).hasSize(1 + 2);
    for (String remarked : List.of("n,,\n1,,\n2,,\n,,seen\n", "k,,\na,,\nb,,seen\nc,,\nd,,\n")) {
      assertThatExceptionOfType(WeirException.class)
          .isThrownBy(() -> read(remarked))
          .withMessageContaining("--header-line 1");
    }
  }

  private Path workbookWithFormat(String code, String stored) throws IOException {
    String cells = "<row>" + text("at") + "</row><row><c s=\"1\"><v>" + stored + "</v></c></row>";
    Path book = TestingWorkbook.write(folder.resolve("zoned.xlsx"), Map.of("Times", cells));
    try (FileSystem zip = FileSystems.newFileSystem(book)) {
      Path part = zip.getPath("xl/styles.xml");
      String custom = "<numFmts><numFmt numFmtId='14' formatCode='" + code + "'/></numFmts>";
      Files.writeString(part, Files.readString(part).replace("<cellXfs>", custom + "<cellXfs>"));
    }
    return book;
  }

  @Test
  void shouldDistinguishAnEmptyStringFromAnEmptyCell() throws IOException {
    String formula = "<c t=\"str\"><f>T(1)</f><v></v></c>";
    String one = "<c><v>1</v></c>";
    String cells =
        String.join(
            "</row><row>",
            text("id") + text("note") + text("n"),
            one + text("a") + one,
            one + text("") + text("") + text(""),
            one + formula + formula,
            one + "<c s=\"1\"/>",
            one);
    Path book =
        TestingWorkbook.write(
            folder.resolve("empty.xlsx"), Map.of("Cells", "<row>" + cells + "</row>"));

    assertThat(readSheet(book))
        .containsExactly(
            "id BIGINT, note VARCHAR, n BIGINT",
            "1|a|1",
            "1||null",
            "1||null",
            "1|null|null",
            "1|null|null");
  }

  @Test
  void shouldReadThe1904DateSystemAndWorkbooksWithoutStyles() throws IOException {
    String cells = "<row>" + text("day") + "</row><row><c s=\"1\"><v>366</v></c></row>";
    Path book = TestingWorkbook.write(folder.resolve("mac.xlsx"), Map.of("Days", cells));
    try (FileSystem zip = FileSystems.newFileSystem(book)) {
      Path part = zip.getPath("xl/workbook.xml");
      Files.writeString(
          part, Files.readString(part).replace("<sheets>", "<workbookPr date1904=\"1\"/><sheets>"));
    }
    assertThat(readSheet(book)).containsExactly("day DATE", "1905-01-01");

    try (FileSystem zip = FileSystems.newFileSystem(book)) {
      Files.delete(zip.getPath("xl/styles.xml"));
    }
    assertThat(readSheet(book)).containsExactly("day BIGINT", "366");
  }

  @Test
  void shouldKeepUnusualHeaders() throws IOException {
    assertThat(read("tag,n,tag\nx,1,y\n"))
        .containsExactly("tag VARCHAR, n BIGINT, tag_1 VARCHAR", "x|1|y");
    assertThat(read("# rooms,inn\n4,Elk\n"))
        .containsExactly("# rooms BIGINT, inn VARCHAR", "4|Elk");
    assertThat(read("a,b,\n1,2,\n3,4,late\n"))
        .containsExactly("a BIGINT, b BIGINT, column2 VARCHAR", "1|2|null", "3|4|late");
  }

  private List<String> readJson(String text) throws IOException {
    Path file = Files.writeString(folder.resolve("file.json"), text);
    return read(RowFile.openJson(file, options(), RowFile.FaultPolicy.FAIL, false, null));
  }

  private static TextOptions options(String... options) {
    Map<FileOption, String> specified = new EnumMap<>(FileOption.class);
    for (String option : options) {
      String[] parts = option.split("=", 2);
      specified.put(FileOption.find(parts[0]).orElseThrow(), parts[1]);
    }
    return TextOptions.of(specified, FileOption.Tool.COMMAND);
  }

  private RowFile open(byte[] text, Set<String> known, boolean rejecting, String... options)
      throws IOException {
    return RowFile.open(
        Files.write(folder.resolve("file"), text),
        options(options),
        known,
        rejecting ? RowFile.FaultPolicy.SKIP : RowFile.FaultPolicy.FAIL);
  }

  private List<String> read(String text, String... options) throws IOException {
    return read(text.getBytes(StandardCharsets.UTF_8), options);
  }

  private List<String> read(byte[] text, String... options) throws IOException {
    return read(open(text, Set.of(), false, options));
  }

  /** Returns the column names and types, followed by the copied rows. A missing value is null. */
  private List<String> read(RowFile file) throws IOException {
    List<@Nullable String> types = Collections.nCopies(file.names().size(), null);
    List<ColumnFormat> formats = file.formats(types, false);
    List<String> lines = new ArrayList<>();
    List<String> header = new ArrayList<>();
    for (int i = 0; i < formats.size(); i++) {
      header.add(file.names().get(i) + " " + formats.get(i).type());
    }
    lines.add(String.join(", ", header));
    Path copy = folder.resolve("copy");
    var unused = file.copy(formats, copy, (line, column, reason, row) -> {});
    CsvSyntax plain = new CsvSyntax(",", '"', '"', (char) 0, false);
    try (CsvParser rows = new CsvParser(Files.newBufferedReader(copy), plain)) {
      while (rows.next()) {
        List<String> values = new ArrayList<>();
        for (int i = 2; i < rows.size(); i++) {
          values.add(rows.isMissing(i) ? "null" : rows.value(i));
        }
        lines.add(String.join("|", values));
      }
    }
    return lines;
  }
}
