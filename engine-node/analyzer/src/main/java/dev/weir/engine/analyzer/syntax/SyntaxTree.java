package dev.weir.engine.analyzer.syntax;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.hash.Sha256;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The output of DuckDB's parser, before any allow-list check. Immutable.
 *
 * @param statements empty if there is a failure
 * @param fingerprint equal for texts that differ only in whitespace, comments and keyword case
 */
public record SyntaxTree(
    List<Query> statements, @Nullable Failure failure, String fingerprint, int jsonLength) {
  /**
   * Maximum nesting depth of a syntax tree's JSON. DuckDB itself allows 1,000 nested expressions.
   */
  private static final int DEPTH_MAX = 10_000;

  /** Four times the most that the densest chain, {@code FROM a,a,a}, was found to need. */
  private static final long STACK_BYTES_PER_CHAR = 256;

  private static final int CALLER_STACK_CHARS_MAX = 8_192;

  private static final String LOCATION = "\"query_location\":";
  private static final String LOCATION_LENGTH = ",\"query_location_length\":";

  static final ObjectMapper JSON =
      new ObjectMapper(
          JsonFactory.builder()
              .streamWriteConstraints(
                  StreamWriteConstraints.builder().maxNestingDepth(DEPTH_MAX).build())
              .streamReadConstraints(
                  StreamReadConstraints.builder()
                      .maxNestingDepth(DEPTH_MAX)
                      .maxStringLength(Integer.MAX_VALUE)
                      .build())
              .build());

  /**
   * The reason why a text has no syntax tree.
   *
   * @param syntaxError false for a valid statement that is not a query
   * @param start offset in UTF-8 bytes, or -1 if DuckDB reports none
   */
  public record Failure(boolean syntaxError, String message, int start, int end) {}

  /**
   * Parses any number of queries.
   *
   * @throws WeirException STATEMENT_NOT_SUPPORTED if the tree is too deep or has an unknown format
   */
  public static SyntaxTree parse(SyntaxConverter converter, String sql) {
    String json = serialize(converter, sql);
    try {
      JsonNode parsed = JSON.readTree(json);
      List<Query> statements = new ArrayList<>();
      parsed.path("statements").forEach(each -> statements.add(NodeReader.read(each.path("node"))));
      Failure failure = parsed.path("error").asBoolean() ? failureOf(parsed) : null;
      return new SyntaxTree(
          List.copyOf(statements), failure, Sha256.hex(withoutLocations(json)), json.length());
    } catch (JsonProcessingException e) {
      throw nestedTooDeeply(e);
    }
  }

  /**
   * DuckDB does not limit chains of joins or set operations, and a native stack overflow ends the
   * JVM. A long text is therefore parsed on a thread whose stack is proportional to its length.
   */
  private static String serialize(SyntaxConverter converter, String sql) {
    Supplier<String> json = () -> converter.convert("SELECT json_serialize_sql(?::VARCHAR)", sql);
    if (sql.length() <= CALLER_STACK_CHARS_MAX) {
      return json.get();
    }
    Thread.Builder thread =
        Thread.ofPlatform().name("weir-parser").stackSize(sql.length() * STACK_BYTES_PER_CHAR);
    try {
      return CompletableFuture.supplyAsync(json, thread::start).join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  static WeirException nestedTooDeeply(@Nullable Throwable cause) {
    return new WeirException(
        ErrorCode.STATEMENT_NOT_SUPPORTED,
        "the statement is nested too deeply",
        "Split the statement into common table expressions or views.",
        cause);
  }

  private static Failure failureOf(JsonNode parsed) {
    boolean syntax = parsed.path("error_type").asText().equals("parser");
    int start = parsed.path("position").asInt(-1);
    return new Failure(
        syntax, parsed.path("error_message").asText(), start, start + lengthOf(parsed));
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
}
