package dev.weir.e2e.standalone.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The outcome of a request or statement.
 *
 * @param code the error code; empty for a success
 * @param warned whether a header or a statement's status has a warning
 */
record Response(String code, JsonNode body, boolean warned) {
  boolean ok() {
    return code.isEmpty();
  }

  /** Fails unless the request succeeded. */
  Response require() {
    Violation.check(ok(), "a valid request failed with " + code, this);
    return this;
  }

  /** Returns whether the request succeeded, and fails for any error but the given refusals. */
  boolean okOr(String... refusals) {
    return !List.of(refusals).contains(code) && require().ok();
  }

  String text(String pointer) {
    return body.at(pointer).asText("");
  }

  boolean contains(String text) {
    return body.toString().contains(text);
  }

  /** Returns the rows in the format of {@link TableState#render}. */
  List<String> rows() {
    return require()
        .body
        .path("rows")
        .valueStream()
        .map(
            row ->
                row.valueStream()
                    .map(value -> value.isArray() ? value.toString() : value.asText())
                    .collect(Collectors.joining("|")))
        .toList();
  }

  /** Returns the values of the first column. */
  List<String> keys() {
    return body.path("rows").valueStream().map(row -> row.path(0).asText()).toList();
  }

  List<String> columns() {
    return body.path("columns").findValuesAsText("name");
  }

  @Override
  public String toString() {
    return ok() ? body.toString() : code + " " + text("/error/message");
  }
}
