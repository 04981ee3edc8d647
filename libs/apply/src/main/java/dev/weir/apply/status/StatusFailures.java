package dev.weir.apply.status;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.StatusText;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.Slugs;
import dev.weir.crds.WeirResource;
import dev.weir.crds.yaml.ResourceWriter;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Removes row values from the failures that appliers copy into a status. See {@link StatusText}.
 * Stateless.
 */
public final class StatusFailures {
  private static final Pattern CREATE_DYNAMIC = Pattern.compile("CREATE (OR REPLACE )?DYNAMIC ");

  /** Matches the field at the start of each problem. */
  private static final Pattern FIELD = Pattern.compile("(?m)^spec[\\w.\\[\\]]*(?=: )");

  /** Matches the whole message about a wrong checksum, which precedes the reading of any row. */
  private static final Pattern CHECKSUM =
      Pattern.compile(
          "the file [^'\"]+ does not match the expected checksum: its SHA-256 is \\p{XDigit}{64}");

  private StatusFailures() {}

  /** Converts the failure of a statement. Only the creation of a dynamic table reads values. */
  public static WeirException ofStatement(WeirException failure, String sql, JsonNode query) {
    if (!CREATE_DYNAMIC.matcher(sql).lookingAt() || !StatusText.mayQuoteRows(failure.code())) {
      return failure;
    }
    // The parser and the binder report a position, and DuckDB never reports BAD_REQUEST.
    boolean beforeRows =
        failure.code() == ErrorCode.BAD_REQUEST
            || (StatusText.isRefusal(failure.code()) && query.path("error").hasNonNull("line"));
    return beforeRows && !StatusText.mayPivot(sql)
        ? failure
        : StatusText.hide(failure, placeOf(query));
  }

  /** Converts the failure of a load. */
  public static WeirException ofLoad(WeirException failure, JsonNode query) {
    String message = StatusText.ofInput(String.valueOf(failure.getMessage()), placeOf(query));
    return StatusText.mayQuoteRows(failure.code())
            && !CHECKSUM.matcher(query.at("/error/message").asText()).matches()
        ? new WeirException(failure.code(), StatusText.withCode(failure.code(), message))
        : failure;
  }

  /** Returns the warnings of a load. */
  public static List<String> warningsOf(JsonNode query) {
    return query
        .path("warnings")
        .valueStream()
        .map(warning -> StatusText.ofInput(warning.asText(), placeOf(query)))
        .distinct()
        .toList();
  }

  /** Converts the error in the catalog's description of a dynamic table. */
  public static @Nullable String ofRefresh(@Nullable String error) {
    return error != null && StatusText.findCode(error).map(StatusText::mayQuoteRows).orElse(true)
        ? StatusText.ofStored(error, "SHOW DYNAMIC TABLES")
        : error;
  }

  /**
   * Converts the error of a Stream, which runs no query of a user and rejects bad files instead of
   * failing.
   */
  public static String ofStream(@Nullable String code, String error) {
    String stored = code + ": " + error;
    return StatusText.findCode(stored)
            .filter(known -> !StatusText.mayQuoteRows(known) || StatusText.isRefusal(known))
            .isPresent()
        ? error
        : StatusText.ofStored(stored, "SHOW STREAMS");
  }

  /** Converts the problems that the web service found in a resource's queries. */
  public static WeirException ofValidation(WeirException failure, WeirResource<?, ?> resource) {
    if (failure.code() != ErrorCode.INVALID_RESOURCE) {
      return failure;
    }
    JsonNode document = ResourceWriter.toTree(resource);
    List<String> paths =
        FIELD
            .matcher(String.valueOf(failure.getMessage()))
            .results()
            .map(MatchResult::group)
            .toList();
    // An alert on a chart is checked against a query that is not in its spec.
    boolean mayPivot =
        (document.at("/spec/condition/chart").isTextual()
                && paths.stream().anyMatch(path -> path.startsWith("spec.condition")))
            || document.path("spec").findValuesAsText("sql").stream()
                .anyMatch(StatusText::mayPivot);
    if (!mayPivot) {
      return failure;
    }
    String kind = document.path("kind").asText().toLowerCase(Locale.ROOT);
    String omitted =
        StatusText.omitted("POST /api/v1/" + kind + "s/" + Slugs.of(resource) + "/check");
    return new WeirException(
        failure.code(),
        StatusText.withCode(failure.code(), String.join(", ", paths) + ": " + omitted));
  }

  private static String placeOf(JsonNode query) {
    return "GET /api/v1/queries/" + query.path("id").asText();
  }
}
