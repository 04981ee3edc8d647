package dev.weir.engine.dialect.function;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.files.BundledResources;
import dev.weir.contracts.testing.TestingPostgresDatabase;
import dev.weir.engine.analyzer.function.FunctionException;
import dev.weir.engine.analyzer.function.FunctionLibrary;
import dev.weir.engine.analyzer.parse.FunctionPolicy;
import dev.weir.engine.analyzer.parse.StatementParser;
import dev.weir.engine.analyzer.syntax.SyntaxConverter;
import dev.weir.engine.execution.duckdb.DuckErrors;
import dev.weir.engine.execution.duckdb.FunctionInstaller;
import dev.weir.engine.execution.parameter.ParameterTypes;
import dev.weir.sql.EditedText;
import dev.weir.sql.TokenSpan;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.StringJoiner;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Compares the function library with a real PostgreSQL: values, and the SQLSTATE of errors. */
class PostgresFunctionsIT {
  private static final String ZONE = "America/New_York";
  private static final int SAMPLES = 600;
  private static final String DATE_PATTERNS =
      "YYYY YYYY YYY YY Y Y,YYY CC BC b.c. Q MM MM MON Month month RM rm DD DD DDD D Day dy W WW J"
          + " HH HH24 HH24 MI SS SSSS MS US FF1 FF4 AM p.m. TZH TZM OF TZ IYYY IY IW ID IDDD";

  private static TestingPostgresDatabase database;
  private static Connection postgres;
  private static DuckDBConnection duck;
  private static FunctionInstaller installer;
  private static StatementParser parser;

  private final Random random = new Random(15);
  private final List<String> differences = new ArrayList<>();

  @BeforeAll
  static void start() throws SQLException {
    database = TestingPostgresDatabase.create();
    postgres = database.connect();
    duck = DriverManager.getConnection("jdbc:duckdb:").unwrap(DuckDBConnection.class);
    try (Statement reference = postgres.createStatement();
        Statement engine = duck.createStatement()) {
      reference.execute(
          "SET TimeZone = '" + ZONE + "'; SET lc_monetary = 'C'; SET lc_numeric = 'C'");
      engine.execute("SET TimeZone = '" + ZONE + "'; SET errors_as_json = true");
    }
    installer = new FunctionInstaller(duck);
    parser = new StatementParser(PostgresFunctionsIT::convert, FunctionPolicy.standard());
  }

  @AfterAll
  static void stop() throws SQLException {
    duck.close();
    postgres.close();
    database.close();
  }

  @AfterEach
  void assertNoDifferences() {
    assertThat(String.join("\n", differences)).isEmpty();
  }

  @Test
  void shouldComputeWhatPostgresComputes() {
    for (String line : BundledResources.text(getClass(), "cases.txt").lines().toList()) {
      if (line.isEmpty() || line.startsWith("#")) {
        continue;
      }
      String[] parts = line.split(" => (?=\\w{5}$)");
      // JSON has a text for every type, which includes the scale of a number.
      String sql =
          line.startsWith("SELECT")
              ? "SELECT to_json(v)::text FROM (" + parts[0] + ") q(v)"
              : TokenSpan.of(parts[0]).splitAtCommas().stream()
                  .map(each -> "to_json(" + each.text() + ")::text")
                  .collect(Collectors.joining(", ", "SELECT ", ""));
      compare(line, parts.length > 1 ? "error " + parts[1] : reference(sql), weir(sql));
    }
  }

  @Test
  void shouldWriteAndReadTimestampsLikePostgres() {
    for (int i = 0; i < SAMPLES; i++) {
      long seconds = random.nextLong(0, 2_100_000_000L) - (i % 10 == 0 ? 70_000_000_000L : 0);
      long micros = seconds * 1_000_000 + random.nextInt(1_000_000);
      String template =
          i % 10 == 0 ? dateTemplate().replaceAll("TZ(?![HM])", "OF") : dateTemplate();
      String instant =
          "to_timestamp(" + seconds + ") + interval '" + Math.floorMod(micros, 1_000_000) + " us'";
      String text = reference("SELECT to_char(" + instant + ", ?)", template);
      compare(
          instant + template, text, call(() -> DateTimeWriter.timestamp(micros, template, ZONE)));

      // PostgreSQL reads these patterns only since version 17.
      if (template.matches(".*(OF|TZ(?![HM])).*")) {
        continue;
      }
      String input = i % 3 == 0 ? damage(text) : text;
      compare(
          input + " as " + template,
          reference(
              "SELECT (extract(epoch FROM to_timestamp(?, ?)) * 1000000)::bigint", input, template),
          call(() -> DateTimeReader.read(input, template).epochMicros(ZONE)));
    }
  }

  @Test
  void shouldWriteIntervalsLikePostgres() {
    for (int i = 0; i < SAMPLES / 3; i++) {
      int months = random.nextInt(-30, 30);
      int days = random.nextInt(-40, 40);
      long micros = random.nextLong(-200_000_000_000L, 200_000_000_000L);
      String template = dateTemplate().replaceAll("\\bI[YWD]+|I[YWD]{2,}|(?<!M)I[WDY]|J", "SS");
      String interval = "interval '%d months %+d days %+d us'".formatted(months, days, micros);
      compare(
          interval + template,
          reference("SELECT to_char(" + interval + ", ?)", template),
          call(() -> DateTimeWriter.interval(months, days, micros, template)));
    }
  }

  @Test
  void shouldWriteAndReadNumbersLikePostgres() {
    for (int i = 0; i < SAMPLES; i++) {
      long digits = random.nextLong(-999_999, 999_999) / Math.powExact(10L, random.nextInt(7));
      String value = BigDecimal.valueOf(digits, random.nextInt(5)).toPlainString();
      String template = numberTemplate();
      String type = pick("DECIMAL DECIMAL DOUBLE FLOAT");
      String cast = type.equals("DOUBLE") ? "float8" : type.equals("FLOAT") ? "float4" : type;
      String text = reference("SELECT to_char(?::" + cast + ", ?)", value, template);
      compare(
          value + type + " " + template,
          text,
          call(() -> NumberWriter.write(value, type, template)));

      String input = i % 3 == 0 ? damage(text) : text;
      compare(
          input + " as " + template,
          reference("SELECT trim_scale(to_number(?, ?))", input, template),
          call(() -> withoutZeros(NumberReader.read(input, template))));
    }
  }

  @Test
  void shouldMatchSimilarPatternsLikePostgres() {
    for (String pattern :
        List.of("%(shop|off)%", "a_c", "a.c", "[^x]%", "a\\_c", "(a|b)+.c", "[_%]")) {
      String rows = " FROM (VALUES ('abc'), ('a.c'), ('a_c'), ('a shop'), ('_')) t(s)";
      compare(
          pattern,
          reference("SELECT (s SIMILAR TO '" + pattern + "')::text" + rows),
          weir("SELECT regexp_full_match(s, pg_similar('" + pattern + "'))::text" + rows));
    }
  }

  @Test
  void shouldMatchRandomRegularExpressionsLikePostgres() {
    for (int i = 0; i < SAMPLES / 100; i++) {
      StringJoiner rows = new StringJoiner(", ");
      for (int row = 0; row < 100; row++) {
        String text =
            Stream.generate(() -> pick("a a a b b A é 1 ~ \n 😀"))
                .limit(random.nextInt(9))
                .collect(Collectors.joining());
        rows.add("(%d, '%s', '%s', '%s')".formatted(row, text, regex(row % 3), pick("_ _ i n")));
      }
      String sql =
          """
    SELECT json_build_array(s, p, f, regexp_like(s, p, f), regexp_match(s, p, f), substring(s, p),
      regexp_replace(s, p, '<\\1,\\2>', f || 'g'), regexp_replace(s, p, '<\\1>', f),
      regexp_split_to_array(s, p, f), regexp_count(s, p, 2, f), regexp_instr(s, p, 1, 2, 1, f, 1))::text
    FROM (VALUES %s) t(i, s, p, f) ORDER BY i"""
              .formatted(rows);
      List<String> expected = List.of(reference(sql).split(" \\| "));
      List<String> actual = List.of(weir(sql).split(" \\| "));
      assertThat(actual).hasSize(100).hasSameSizeAs(expected);
      for (int row = 0; row < actual.size(); row++) {
        compare("", expected.get(row), actual.get(row));
      }
    }
  }

  @Test
  void shouldBindNestedCallsInLinearTime() {
    for (String call : List.of("regexp_replace(%s, 'a', 'b')", "split_part(%s, ',', 1)")) {
      String nested = "s";
      for (int level = 0; level < 16; level++) {
        nested = call.formatted(nested);
      }
      String sql = "SELECT " + nested + " FROM (VALUES ('aa,b')) t(s)";
      compare(call, reference(sql), weir(sql));
    }
  }

  @Test
  void shouldRefuseOrdinalityThatDuckDbWouldIgnore() {
    assertThat(weir("SELECT * FROM jsonb_array_elements('[1]') WITH ORDINALITY e"))
        .contains("WITH ORDINALITY is not supported for jsonb_array_elements");
  }

  @Test
  void shouldReadFlagsFromAParameterAsText() throws SQLException {
    String sql = "SELECT pg_regexp_replace($1, $2, $3, $4)";
    installer.installFor(sql);

    assertThat(ParameterTypes.find(duck, sql, Map.of())).containsOnly("VARCHAR");
  }

  @Test
  void shouldLeaveUnambiguousPatternsToDuckDb() {
    assertThat(List.of("[^0-9]", "\\s+", "^https?://([^/]+)/.*$", "(\\d{4})-(\\d+)", "cat|dog"))
        .allMatch(pattern -> Regex.of(pattern, "").findRe2(Regex.Usage.REPLACE) != null);
  }

  @Test
  void shouldStopAFunctionThatIsTooSlowForOneVector() throws SQLException {
    try (Connection other = DriverManager.getConnection("jdbc:duckdb:")) {
      String sql = "SELECT initcap(range::VARCHAR) FROM range(100)";
      new FunctionInstaller(other.unwrap(DuckDBConnection.class), Duration.ZERO).installFor(sql);

      assertThat(rows(other, sql)).contains("54000");
    }
  }

  @Test
  void shouldRefuseValuesThatAColumnCannotStore() throws SQLException {
    for (String value : List.of("'[1,]'", "'[NaN]'", "'-inf'", "'{'", "'x'::ENUM('a')")) {
      assertThat(storeJson(value)).as(value).isEqualTo("error 22P02");
    }
    assertThat(storeJson("'[\"NaN,]\", null]'")).isEqualTo("[\"NaN,]\", null]");
  }

  @Test
  void shouldMarkOnlyClocksAsNotRepeatable() {
    assertThat(FunctionLibrary.names())
        .filteredOn(
            name ->
                FunctionLibrary.definitions(name).toString().matches("(?s).*\\b(now|random)\\(.*"))
        .containsExactly("clock_timestamp", "statement_timestamp")
        .noneMatch(name -> parser.parse("SELECT " + name + "()").repeatable());
    assertThat(parser.parse("SELECT to_char(DATE '2025-01-31', 'YYYY')").repeatable()).isTrue();
  }

  @Test
  void shouldNotShadowFunctionsOfDuckDb() {
    String system = "SELECT DISTINCT function_name FROM duckdb_functions() WHERE internal";

    assertThat(FunctionLibrary.names()).doesNotContain(rows(duck, system).split(" \\| "));
    assertThat(FunctionPolicy.standard().allowsExpression("weir_error")).isFalse();
  }

  private static String storeJson(String value) throws SQLException {
    String sql = "SELECT weir_strict_json(x::JSON) FROM (VALUES (" + value + ")) t(x)";
    installer.installFor(sql);
    return rows(duck, sql);
  }

  private String regex(int depth) {
    StringBuilder regex = new StringBuilder();
    for (int i = random.nextInt(1, 4); i > 0; i--) {
      if (random.nextInt(10) == 0) {
        regex.append(pick("^ $ \\y \\m \\M \\Y (?=a) (?!b+) (?<=a|é) (?<!b)"));
      } else {
        regex.append(
            depth > 0 && random.nextBoolean()
                ? pick("( ( (?:") + regex(depth - 1) + ")"
                : pick("a a b b É . \\w \\d \\s \\W [ab] [^a] [\\S]"));
        regex.append(pick("_ _ _ _ _ _ * * + + ? ? *? +? ?? {2} {0,2} {1,2}"));
      }
      regex.append(i > 1 ? pick("_ _ _ |") : "");
    }
    return regex.toString();
  }

  private String dateTemplate() {
    StringBuilder template = new StringBuilder(random.nextInt(12) == 0 ? "FX" : "");
    for (int i = random.nextInt(1, 5); i > 0; i--) {
      template.append(pick("_ _ _ _ FM")).append(pick(DATE_PATTERNS)).append(pick("_ _ _ _ _ th"));
      template.append(pick("- / : ~ ~ ,~ _ \"at\" ~~"));
    }
    return template.toString();
  }

  private String numberTemplate() {
    return pick("_ _ FM")
        + pick("_ _ _ _ S MI PL SG L $ \"a~\"")
        + pick("9 999 0999 990 9,999,999 999G990 000000 _")
        + pick("_ _ .9 .99 D00 .0999 .90 . V99")
        + pick("_ _ _ _ S MI PL PR th % EEEE");
  }

  /** Picks a word, in which {@code _} stands for nothing and {@code ~} for a space. */
  private String pick(String words) {
    List<String> all = List.of(words.split(" "));
    return all.get(random.nextInt(all.size())).replace("_", "").replace('~', ' ');
  }

  private String damage(String text) {
    int index = random.nextInt(text.length() + 1);
    int end = Math.min(text.length(), index + random.nextInt(2));
    return text.substring(0, index) + pick("_ ~ 7 - x") + text.substring(end);
  }

  private void compare(String input, String expected, String actual) {
    if (!expected.equals(actual)) {
      differences.add(input + "\n  PostgreSQL [" + expected + "]\n  Weir       [" + actual + "]");
    }
  }

  private static String withoutZeros(@Nullable String number) {
    return number == null ? "null" : new BigDecimal(number).stripTrailingZeros().toPlainString();
  }

  private static String call(Supplier<?> function) {
    try {
      return String.valueOf(function.get());
    } catch (FunctionException e) {
      return "error " + e.sqlState();
    }
  }

  private static String reference(String sql, String... parameters) {
    return rows(postgres, sql, parameters);
  }

  /** Runs a query with the variants that the PostgreSQL dialect calls. */
  private static String weir(String sql) {
    TokenSpan tokens = TokenSpan.of(sql);
    List<EditedText.Edit> edits = new ArrayList<>();
    for (int i = 0; i < tokens.size(); i++) {
      String name = tokens.get(i).text();
      int count = tokens.is(i + 1, "(") ? tokens.inside(i + 1).splitAtCommas().size() : -1;
      String variant = FunctionLibrary.findPostgresVariant(name, count).orElse(null);
      if (variant != null && FunctionLibrary.findAddedVariant(name, count).isEmpty()) {
        edits.add(new EditedText.Edit(tokens.get(i), variant));
      }
    }
    try {
      String text = parser.parse(EditedText.of(sql, edits).text()).text().text();
      assertThat(installer.installFor(text)).isTrue();
      return rows(duck, text);
    } catch (SQLException | WeirException e) {
      return e.toString();
    }
  }

  private static String rows(Connection connection, String sql, String... parameters) {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < parameters.length; i++) {
        statement.setString(i + 1, parameters[i]);
      }
      List<String> values = new ArrayList<>();
      try (ResultSet rows = statement.executeQuery()) {
        while (rows.next()) {
          for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
            values.add(String.valueOf(rows.getString(column)));
          }
        }
      }
      return String.join(" | ", values);
    } catch (SQLException e) {
      String message = String.valueOf(DuckErrors.plain(e).getMessage());
      return "error "
          + (connection instanceof DuckDBConnection
              ? FunctionException.parse(message).map(FunctionException::sqlState).orElse(message)
              : e.getSQLState());
    }
  }

  private static String convert(String query, String input) {
    try {
      return SyntaxConverter.run(duck, query, input);
    } catch (SQLException e) {
      throw DuckErrors.plain(e);
    }
  }
}
