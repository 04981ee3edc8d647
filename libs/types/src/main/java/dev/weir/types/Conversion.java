package dev.weir.types;

import dev.weir.sql.SqlText;
import dev.weir.sql.TypeName;
import java.util.function.BiFunction;
import org.apache.iceberg.types.Type;
import org.jspecify.annotations.Nullable;

/**
 * The rules for the values that a scalar column accepts. Streamed rows are converted in Java,
 * whereas DuckDB casts bulk loads, so the rules have both forms.
 *
 * @param convert implements {@link ValueConverter#convert} for a value that is not NULL
 * @param narrowed detects {@link ValueLoss#NARROWED}
 * @param rounded detects {@link ValueLoss#ROUNDED}
 */
public record Conversion(BiFunction<Object, Type, Object> convert, Check narrowed, Check rounded) {
  static final Check NEVER = _ -> null;

  /** Builds the SQL condition for a loss; null if the source type rules out that loss. */
  interface Check {
    @Nullable String condition(Cast cast);
  }

  /** The cast of the SQL expression {@code value} to a column's type. */
  record Cast(String value, TypeName sourceName, Type target) {
    SqlType source() {
      return SqlType.of(sourceName);
    }

    boolean isFromText() {
      return source() == SqlType.VARCHAR;
    }

    String result() {
      return "TRY_CAST(" + value + " AS " + SqlTypeNames.of(target) + ")";
    }

    /** Returns the condition that the value and the result differ when compared as {@code type}. */
    String differsAs(String type) {
      return "TRY_CAST(%1$s AS %3$s) <> TRY_CAST(%2$s AS %3$s)".formatted(value, result(), type);
    }

    String matches(String pattern) {
      return "regexp_matches(" + text(value) + ", " + SqlText.string(pattern) + ")";
    }

    static String text(String value) {
      return "CAST(" + value + " AS VARCHAR)";
    }
  }
}
