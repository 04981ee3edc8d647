package dev.weir.types;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.sql.SqlLexer;
import dev.weir.sql.SqlSyntaxException;
import dev.weir.sql.SqlText;
import dev.weir.sql.Token;
import dev.weir.sql.TypeName;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;

/**
 * A column type that Iceberg lacks. Data files hold its values in a standard Iceberg type, and
 * {@link ColumnTypes} records the type. Only top-level columns have one. Immutable.
 *
 * @param labels the values of an enum, in order; otherwise empty
 * @param sized null unless the kind is {@link Kind#SIZED}
 */
public record LogicalType(Kind kind, List<String> labels, @Nullable SizedType sized) {
  /** The maximum length of an enum's definition, which every metadata file of its table repeats. */
  private static final int ENUM_LENGTH_MAX = 100_000;

  private static final Type HUGEINT_STORAGE = Types.DecimalType.of(38, 0);

  /** The SQL name of a type, without its arguments. */
  public enum Kind {
    JSON,
    JSONB,
    INTERVAL,
    ENUM,
    HUGEINT,
    /** Any {@link SizedType}. */
    SIZED
  }

  /**
   * Returns the logical type of a column that DDL declares; null if it needs none.
   *
   * @throws WeirException TYPE_MISMATCH for an invalid enum
   */
  public static @Nullable LogicalType declared(TypeName name) {
    SizedType sized = SizedType.declared(name);
    if (sized != null) {
      return new LogicalType(Kind.SIZED, List.of(), sized);
    }
    Kind kind =
        switch (SqlType.of(name)) {
          case JSON -> Kind.JSON;
          case INTERVAL -> name.numbers().isEmpty() ? Kind.INTERVAL : null;
          // The type of a result column has no labels.
          case ENUM -> name.name().endsWith(")") ? Kind.ENUM : null;
          case HUGEINT -> Kind.HUGEINT;
          default -> name.kind().equals("JSONB") ? Kind.JSONB : null;
        };
    return kind == null
        ? null
        : new LogicalType(kind, kind == Kind.ENUM ? labelsOf(name) : List.of(), null);
  }

  /** Like {@link #declared}, for a query's column. A sum of integers is stored as a DECIMAL. */
  public static @Nullable LogicalType derived(String engineType) {
    LogicalType type = declared(TypeName.parseLenient(engineType));
    return type == null || type.kind == Kind.HUGEINT ? null : type;
  }

  /** Parses a stored {@link #name}, which any Iceberg client can set. Null if it is invalid. */
  public static @Nullable LogicalType parse(@Nullable String name) {
    try {
      return name == null || name.isEmpty() ? null : declared(TypeName.parse(name));
    } catch (SqlSyntaxException | WeirException invalid) {
      return null;
    }
  }

  private static List<String> labelsOf(TypeName name) {
    List<String> labels =
        SqlLexer.stream(name.name())
            .filter(token -> token.kind() == Token.Kind.STRING)
            .map(Token::value)
            .toList();
    if (name.name().length() > ENUM_LENGTH_MAX) {
      throw invalidEnum("is longer than " + ENUM_LENGTH_MAX + " characters", "Use VARCHAR.");
    }
    if (Set.copyOf(labels).size() < labels.size()) {
      throw invalidEnum("has a value twice", "List each value once.");
    }
    if (labels.stream().flatMapToInt(String::chars).anyMatch(character -> character < '\t')) {
      throw invalidEnum("has a value with a control character", "Remove the character.");
    }
    return labels;
  }

  private static WeirException invalidEnum(String problem, String hint) {
    return new WeirException(ErrorCode.TYPE_MISMATCH, "the enum " + problem, hint);
  }

  /** Returns the name that declares a column of this type. */
  public String name() {
    if (sized != null) {
      return sized.name();
    }
    return kind == Kind.ENUM
        ? labels.stream().map(SqlText::string).collect(Collectors.joining(", ", "ENUM(", ")"))
        : kind.name();
  }

  /** Returns the {@link #name} without the labels of an enum, for a message. */
  public String shortName() {
    return kind == Kind.ENUM ? kind.name() : name();
  }

  /** Returns the type that the values have in DuckDB. */
  public String engineName() {
    return isJson() ? "JSON" : displayName();
  }

  /** Returns the name in a list of columns. Clients recognize a sized type by its base type. */
  public String displayName() {
    return sized == null ? name() : SqlTypeNames.of(sized.base());
  }

  /** Returns whether stored values compare and sort like the values that they stand for. */
  public boolean hasStoredOrder() {
    return kind == Kind.HUGEINT || kind == Kind.SIZED;
  }

  public boolean isJson() {
    return kind == Kind.JSON || kind == Kind.JSONB;
  }

  /** Returns the type that other Iceberg engines see. */
  public Type storage() {
    if (sized != null) {
      return sized.base();
    }
    return kind == Kind.HUGEINT ? HUGEINT_STORAGE : Types.StringType.get();
  }

  /** Returns whether equal values are stored identically, as a key requires. */
  public boolean hasStoredEquality() {
    return kind != Kind.INTERVAL && kind != Kind.JSONB;
  }

  /**
   * Returns whether this is JSON, an enum or a sized type, and its stored values are all valid in
   * another column type.
   */
  public boolean widensTo(Type stored, @Nullable LogicalType other) {
    if (sized != null) {
      return stored.equals(storage()) && isExtendedBy(other);
    }
    return stored.equals(storage())
        && (other == null
            ? kind == Kind.ENUM || kind == Kind.JSON
            : kind == Kind.ENUM
                && other.kind == Kind.ENUM
                && Set.copyOf(other.labels).containsAll(labels));
  }

  /** Returns whether another type with the same storage has all these values, in the same order. */
  public boolean isExtendedBy(@Nullable LogicalType other) {
    if (sized != null) {
      return other == null || (other.sized != null && sized.fitsIn(other.sized));
    }
    return kind == Kind.ENUM
        && other != null
        && other.kind == Kind.ENUM
        && other.labels.stream().filter(Set.copyOf(labels)::contains).toList().equals(labels);
  }

  /** Returns SQL that converts a stored value to this type. */
  public String decode(String stored) {
    return "CAST(" + stored + " AS " + engineName() + ")";
  }

  /**
   * Returns SQL that converts a value of any type to its stored form, or fails if it is invalid.
   */
  public String encode(String value) {
    String valid =
        switch (kind) {
          case JSON -> "weir_strict_json(" + decode(value) + ")";
          case JSONB -> "weir_jsonb(" + decode(value) + "::VARCHAR)";
          case INTERVAL -> "weir_to_interval(" + value + ")";
          case ENUM -> decode("CAST(" + value + " AS VARCHAR)");
          case HUGEINT -> value;
          case SIZED -> Objects.requireNonNull(sized).limit(decode(value));
        };
    return "CAST(" + valid + " AS " + SqlTypeNames.of(storage()) + ")";
  }
}
