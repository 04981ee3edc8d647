package dev.weir.config;

import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Describes a value that cannot be converted to the type of its setting. Stateless. */
final class ValueFormats {
  private ValueFormats() {}

  /** Returns the problem with a variable of {@link ServerConfig}. */
  static String describe(String variable, @Nullable String value) {
    Method setting = ServerVariables.settings().get(variable);
    Type type = setting == null ? String.class : setting.getGenericReturnType();
    if (type instanceof ParameterizedType generic && generic.getRawType().equals(Optional.class)) {
      type = generic.getActualTypeArguments()[0];
    }
    return describe(variable, type, value);
  }

  /** Returns the problem with any variable. Omits a URL, because it may contain a password. */
  static String describe(String variable, Type type, @Nullable String value) {
    return variable
        + " has an invalid value: expected "
        + expected(type)
        + (value == null || type.equals(URI.class) ? "" : ", got \"" + value + "\"");
  }

  private static String expected(Type type) {
    if (type.equals(OptionalLong.class)) {
      return "a size such as 1GiB, 500MB or 1048576";
    }
    if (type.equals(int.class) || type.equals(OptionalInt.class)) {
      return "a whole number up to " + Integer.MAX_VALUE;
    }
    if (type.equals(Double.class)) {
      return "a number such as 0.25";
    }
    if (type.equals(Duration.class)) {
      return "a duration such as 30s or 5m";
    }
    if (type.equals(URI.class)) {
      return "a URL of the form SCHEME://HOST:PORT, with special characters percent-encoded";
    }
    if (type instanceof Class<?> named && named.isEnum()) {
      return "one of " + Arrays.toString(named.getEnumConstants());
    }
    return type.equals(boolean.class) ? "true or false" : "a value that is not empty";
  }
}
