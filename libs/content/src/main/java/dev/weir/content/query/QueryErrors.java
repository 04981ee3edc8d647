package dev.weir.content.query;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.validation.Suggestion;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates the errors of invalid structured queries and models. */
final class QueryErrors {
  private QueryErrors() {}

  static WeirException invalid(String message, @Nullable String hint) {
    return new WeirException(ErrorCode.BAD_REQUEST, message, hint);
  }

  /** Reports an unknown name, suggesting the closest of the known names. */
  static WeirException unknown(String message, String name, List<String> known) {
    String available =
        known.isEmpty() ? null : "Available names: " + String.join(", ", known) + ".";
    return invalid(message + " '" + name + "'.", Suggestion.hint(name, known).orElse(available));
  }
}
