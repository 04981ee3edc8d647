package dev.weir.web.server.error;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.exc.InvalidFormatException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.SourcePosition;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.crds.validation.Suggestion;
import dev.weir.web.api.report.ChartValuesRequest;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes an error in a JSON request body with its position, without echoing values from the
 * body.
 */
final class JsonFailures {
  private JsonFailures() {}

  static WeirException toWeir(JsonProcessingException failure) {
    if (failure instanceof UnrecognizedPropertyException unknown
        && unknown.getReferringClass() == ChartValuesRequest.class
        && Set.of("calendar", "timeZone").contains(unknown.getPropertyName())) {
      return new WeirException(
          ErrorCode.BAD_REQUEST,
          "The field '" + path(unknown) + "' has been removed.",
          "Delete it. A report uses the calendar of its dashboard, or the warehouse's.",
          position(failure),
          failure);
    }
    if (failure instanceof UnrecognizedPropertyException unknown) {
      return new WeirException(
          ErrorCode.BAD_REQUEST,
          "The request body has an unknown field '" + path(unknown) + "'.",
          Suggestion.hint(
                  unknown.getPropertyName(),
                  unknown.getKnownPropertyIds().stream().map(String::valueOf).sorted().toList())
              .orElse("Valid fields are " + unknown.getKnownPropertyIds() + "."),
          position(failure),
          failure);
    }
    if (failure instanceof InvalidFormatException invalid
        && invalid.getTargetType() != null
        && invalid.getTargetType().isEnum()) {
      return new WeirException(
          ErrorCode.BAD_REQUEST,
          "The field '" + path(invalid) + "' of the request body has an unknown value.",
          Stream.of(invalid.getTargetType().getEnumConstants())
              .map(value -> JsonMappers.STRICT.convertValue(value, String.class))
              .collect(Collectors.joining(", ", "Valid values are ", ".")),
          position(failure),
          failure);
    }
    if (failure instanceof JsonMappingException mapping && !mapping.getPath().isEmpty()) {
      return new WeirException(
          ErrorCode.BAD_REQUEST,
          "The field '" + path(mapping) + "' of the request body has the wrong type.",
          "See GET /api/v1/openapi for the request schema.",
          position(failure),
          failure);
    }
    return new WeirException(
        ErrorCode.BAD_REQUEST,
        failure instanceof JsonMappingException
            ? "The request body does not have the expected JSON structure."
            : "The request body is not valid JSON.",
        "See GET /api/v1/openapi for the request schema.",
        position(failure),
        failure);
  }

  private static String path(JsonMappingException failure) {
    return failure.getPath().stream()
        .map(
            step -> step.getFieldName() == null ? "[" + step.getIndex() + "]" : step.getFieldName())
        .collect(Collectors.joining("."))
        .replace(".[", "[");
  }

  private static @Nullable SourcePosition position(JsonProcessingException failure) {
    JsonLocation at = failure.getLocation();
    return at == null || at.getLineNr() < 1
        ? null
        : new SourcePosition(at.getLineNr(), Math.max(1, at.getColumnNr()), 1);
  }
}
