package dev.weir.engine.analyzer.parse;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.SourcePosition;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MacroNames;
import dev.weir.types.LogicalType;
import dev.weir.types.PgType;
import dev.weir.types.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The names and the stored form of the types that CREATE TYPE defines. A type is a scalar macro
 * that returns a NULL of that type, so it shares the grants and transactions of macros. Stateless.
 */
public final class EnumTypes {
  public static final MacroSignature SIGNATURE = new MacroSignature(List.of(), "()", false);

  private static final String BODY = "SELECT NULL::";
  private static final Pattern NAME = Pattern.compile("(?!pg_|weir_)[a-z][a-z0-9_]{0,199}");

  /** The types of DuckDB and PostgreSQL that {@link SqlType#of} and {@link PgType} do not find. */
  private static final Pattern OTHER_TYPES =
      Pattern.compile(
          "any|array|bitstring|guid|inet|integral|list|map|nchar|nvarchar|row|struct|tuple|type|union"
              + "|uint(8|16|32|128)|unknown|varbit|variant|varint|(small|big)?serial[248]?");

  private EnumTypes() {}

  /** Returns whether a user's type can have this unqualified name, in any case. */
  public static boolean isFreeName(String name) {
    String folded = name.toLowerCase(Locale.ROOT);
    return NAME.matcher(folded).matches()
        && SqlType.of(name.toUpperCase(Locale.ROOT)) == SqlType.UNKNOWN
        && PgType.findByName(folded).isEmpty()
        && !OTHER_TYPES.matcher(folded).matches();
  }

  /** Returns the path of the view that would store a type; empty for a built-in type. */
  public static List<String> storedPath(String dottedName) {
    List<String> path =
        new ArrayList<>(
            List.of(dottedName.replace("\"", "").toLowerCase(Locale.ROOT).split("\\.", -1)));
    String name = path.removeLast();
    path.add(MacroNames.storedType(name));
    return isFreeName(name) && !path.contains("pg_catalog") ? List.copyOf(path) : List.of();
  }

  /** Returns the query of the view that stores a type. */
  public static String body(LogicalType type) {
    return BODY + type.name();
  }

  /** Reads the query of a view, which any Iceberg client can write; empty if it is no enum. */
  public static Optional<LogicalType> parse(@Nullable String body) {
    return Optional.ofNullable(
        body != null && body.startsWith(BODY + "ENUM")
            ? LogicalType.parse(body.substring(BODY.length()))
            : null);
  }

  public static WeirException notFound(String storedName, @Nullable SourcePosition position) {
    return new WeirException(
        ErrorCode.TABLE_NOT_FOUND,
        "type " + MacroNames.shown(storedName) + " does not exist or is not visible to you",
        "Check the name, define it with CREATE TYPE … AS ENUM, or ask for GRANT SELECT ON TYPE.",
        position,
        null);
  }
}
