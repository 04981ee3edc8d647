package dev.weir.web.console;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.web.api.console.ConsoleParameter;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Converts the parameters of a tab or saved query to and from their stored JSON. Stateless. */
final class ConsoleParameters {
  private static final int PARAMETERS_MAX = 100;
  private static final int NAME_MAX = 200;
  private static final int VALUE_MAX = 10_000;
  private static final Set<String> TYPES = Set.of("Text", "Number", "Date", "Boolean", "Null");

  private ConsoleParameters() {}

  /**
   * Returns the JSON to store; null if there are no parameters.
   *
   * @throws WeirException BAD_REQUEST if a parameter is incomplete or exceeds a limit
   */
  static @Nullable String encode(@Nullable List<ConsoleParameter> parameters) {
    if (parameters == null || parameters.isEmpty()) {
      return null;
    }
    if (parameters.size() > PARAMETERS_MAX
        || !parameters.stream().allMatch(ConsoleParameters::isValid)) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "'parameters' has too many entries or an invalid entry.",
          ("Send at most %d parameters, each with a name, a type (Text, Number, Date, Boolean or"
                  + " Null) and a value of at most %d characters.")
              .formatted(PARAMETERS_MAX, VALUE_MAX));
    }
    return JsonMappers.LENIENT.valueToTree(parameters).toString();
  }

  static List<ConsoleParameter> decode(@Nullable String json) {
    return json == null
        ? List.of()
        : List.of(InternalJson.read(JsonMappers.LENIENT, json, ConsoleParameter[].class));
  }

  private static boolean isValid(@Nullable ConsoleParameter parameter) {
    return parameter != null
        && parameter.name() != null
        && parameter.name().length() <= NAME_MAX
        && parameter.type() != null
        && TYPES.contains(parameter.type())
        && parameter.value() != null
        && parameter.value().length() <= VALUE_MAX;
  }
}
