package dev.weir.engine.analyzer.parse;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.SourcePosition;
import dev.weir.contracts.error.WeirException;
import dev.weir.sql.EditedText;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * Parses a query with DuckDB's own parser, and accepts only a single query that reads nothing
 * outside the catalog. Thread-safe.
 */
public final class StatementParser {
  /**
   * Maximum nesting depth of a syntax tree's JSON. DuckDB itself allows 1,000 nested expressions.
   */
  private static final int DEPTH_MAX = 10_000;

  private static final String LOCATION = "\"query_location\":";
  private static final String LOCATION_LENGTH = ",\"query_location_length\":";

  private static final ObjectMapper JSON =
      new ObjectMapper(
          JsonFactory.builder()
              .streamReadConstraints(
                  StreamReadConstraints.builder()
                      .maxNestingDepth(DEPTH_MAX)
                      .maxStringLength(Integer.MAX_VALUE)
                      .build())
              .build());

  private final SyntaxReader reader;
  private final FunctionPolicy policy;

  public StatementParser(SyntaxReader reader, FunctionPolicy policy) {
    this.reader = reader;
    this.policy = policy;
  }

  /**
   * Parses and checks a query.
   *
   * @throws WeirException SYNTAX_ERROR, STATEMENT_NOT_SUPPORTED or FUNCTION_NOT_ALLOWED, each with
   *     its position
   */
  public ParsedStatement parse(String sql) {
    Dialect dialect = Dialect.read(sql);
    String json = reader.read(dialect.query().text());
    JsonNode parsed = tree(json);
    if (parsed.path("error").asBoolean()) {
      JsonNode firstError = parsed;
      Dialect first = dialect;
      dialect = Dialect.read(sql, true);
      json = reader.read(dialect.query().text());
      parsed = tree(json);
      if (parsed.path("error").asBoolean()) {
        throw syntaxError(sql, first.query(), firstError);
      }
    }
    EditedText edited = dialect.query();
    SourceText source = new SourceText(edited.text());
    JsonNode statements = parsed.path("statements");
    if (statements.size() != 1) {
      throw new WeirException(
          statements.isEmpty() ? ErrorCode.SYNTAX_ERROR : ErrorCode.STATEMENT_NOT_SUPPORTED,
          statements.isEmpty()
              ? "the statement is empty"
              : "the request contains more than one statement",
          "Send one statement at a time.");
    }
    JsonNode root = statements.get(0).path("node");
    StatementScan scan = new StatementScan(sql, edited, source, policy);
    scan.scan(root);
    return new ParsedStatement(
        sql,
        dialect.mode(),
        edited,
        source,
        root,
        scan.tables(),
        scan.repeatable(),
        scan.usesNumbers(),
        scan.userNames(),
        fingerprint(json),
        json.length());
  }

  private static JsonNode tree(String json) {
    try {
      return JSON.readTree(json);
    } catch (JsonProcessingException e) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "the statement is nested too deeply",
          "Split the statement into common table expressions or views.",
          e);
    }
  }

  private WeirException syntaxError(String sql, EditedText edited, JsonNode parsed) {
    SourceText source = new SourceText(edited.text());
    String message = parsed.path("error_message").asText();
    if (!parsed.path("error_type").asText().equals("parser")) {
      return new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "only a query can be used here, not a statement that modifies tables or settings",
          "Start a query with SELECT, VALUES, FROM, WITH, PIVOT or UNPIVOT.");
    }
    SourcePosition position = null;
    String hint = null;
    if (parsed.hasNonNull("position")) {
      int start = source.charAt(parsed.path("position").asInt());
      int end = source.charAt(parsed.path("position").asInt() + lengthOf(parsed));
      int from = edited.toOriginal(start);
      position = new SourceText(sql).position(from, Math.max(from, edited.toOriginal(end)));
      hint = ReservedWords.hint(edited.text(), start, this::firstError);
    }
    return new WeirException(ErrorCode.SYNTAX_ERROR, message, hint, position, null);
  }

  private int firstError(String sql) {
    JsonNode parsed = tree(reader.read(sql));
    return parsed.path("error").asBoolean()
        ? new SourceText(sql).charAt(parsed.path("position").asInt())
        : -1;
  }

  /** Returns the length from the error's {@code [start,length]} location. */
  private static int lengthOf(JsonNode parsed) {
    String location = parsed.path("location").asText();
    int comma = location.indexOf(',');
    return comma < 0
        ? 0
        : Integer.parseInt(location.substring(comma + 1, location.length() - 1).trim());
  }

  /** Uses no regular expression, which takes longer than reading the tree. */
  private static String withoutLocations(String json) {
    StringBuilder rest = new StringBuilder(json.length());
    int from = 0;
    for (int at = json.indexOf(LOCATION); at >= 0; at = json.indexOf(LOCATION, from)) {
      rest.append(json, from, at);
      from = afterDigits(json, at + LOCATION.length());
      if (json.startsWith(LOCATION_LENGTH, from)) {
        from = afterDigits(json, from + LOCATION_LENGTH.length());
      }
    }
    return rest.append(json, from, json.length()).toString();
  }

  private static int afterDigits(String json, int start) {
    int end = start;
    while (Character.isDigit(json.charAt(end))) {
      end++;
    }
    return end;
  }

  private static String fingerprint(String json) {
    try {
      byte[] normal = withoutLocations(json).getBytes(StandardCharsets.UTF_8);
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(normal));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-256 is not available in this JDK", e);
    }
  }
}
