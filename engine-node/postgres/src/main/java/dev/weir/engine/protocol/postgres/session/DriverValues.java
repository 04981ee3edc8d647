package dev.weir.engine.protocol.postgres.session;

import dev.weir.contracts.query.SqlDialect;
import dev.weir.engine.protocol.postgres.session.TypeUses.TypeUse;
import dev.weir.engine.protocol.postgres.type.PgValue;
import dev.weir.engine.protocol.postgres.type.ValueDecoder;
import dev.weir.engine.protocol.postgres.wire.PgException;
import dev.weir.engine.protocol.postgres.wire.SqlState;
import dev.weir.sql.EditedText;
import dev.weir.sql.SqlSyntaxException;
import dev.weir.sql.SqlText;
import dev.weir.sql.Token;
import dev.weir.types.PgType;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Preserves the values that PostgreSQL drivers write into a statement, such as {@code
 * '\xdead'::bytea} or {@code $1::FLOAT}. DuckDB accepts the same text, but reads other bytes or
 * rounds the number. In DuckDB's dialect, any other expression causes a warning if its type is
 * narrower than in PostgreSQL. In PostgreSQL's dialect, the gateway widens those types.
 */
final class DriverValues {
  private static final Pattern CANDIDATE =
      Pattern.compile(
          "bytea|float|numeric|decimal|to_date|to_timestamp|\\[]|\\\\x", Pattern.CASE_INSENSITIVE);
  private static final Pattern HEX_STRING = Pattern.compile("'\\\\{1,2}x\\p{XDigit}{4,}+'");

  /** The precision and scale of DuckDB's DECIMAL if the statement specifies none. */
  private static final int DEFAULT_PRECISION = 18;

  private static final int DEFAULT_SCALE = 3;

  private static final String FLOAT_WARNING =
      "FLOAT has 32 bits in Weir's SQL, and 64 in PostgreSQL. Write DOUBLE PRECISION or REAL.";
  private static final String NUMERIC_WARNING =
      "NUMERIC without a precision is DECIMAL(18, 3) in Weir's SQL, which rounds to three decimal"
          + " places. Write NUMERIC(precision, scale) or DOUBLE PRECISION.";
  private static final String HEX_WARNING =
      "In Weir's SQL, \\x escapes a single byte of a BLOB. For PostgreSQL's hex format, write"
          + " '\\x…'::bytea.";

  /** A statement for the gateway, and the warnings for the client that runs it. */
  record Translation(String sql, Set<String> warnings) {}

  private final String sql;
  private final List<@Nullable Object> parameters;
  private final ValueDecoder decoder;
  private final boolean narrowTypes;
  private final List<EditedText.Edit> edits = new ArrayList<>();
  private final Set<String> warnings = new LinkedHashSet<>();

  private DriverValues(
      String sql, List<@Nullable Object> parameters, ZoneId zone, SqlDialect dialect) {
    this.narrowTypes = dialect == SqlDialect.DUCKDB;
    this.sql = sql;
    this.parameters = parameters;
    this.decoder = new ValueDecoder(zone, dialect);
  }

  /**
   * Translates a statement.
   *
   * @param parameters empty if the statement is only described
   * @throws PgException if a value is malformed, or has more digits than a DECIMAL holds
   */
  static Translation translate(
      String sql, List<@Nullable Object> parameters, ZoneId zone, SqlDialect dialect) {
    if (!CANDIDATE.matcher(sql).find()) {
      return new Translation(sql, Set.of());
    }
    DriverValues values = new DriverValues(DateLiterals.translate(sql), parameters, zone, dialect);
    try {
      TypeUses.scan(values.sql, values::translate);
    } catch (SqlSyntaxException malformedToken) {
      // The gateway reports it with its position.
      return new Translation(sql, Set.of());
    }
    String translated = EditedText.of(values.sql, values.edits).text();
    if (dialect == SqlDialect.DUCKDB && HEX_STRING.matcher(translated).find()) {
      values.warnings.add(HEX_WARNING);
    }
    return new Translation(translated, values.warnings);
  }

  private void translate(TypeUse use) {
    PgType type =
        PgType.findByName(use.name().text())
            .filter(named -> named.element() == null)
            .orElse(PgType.TEXT);
    Token value = use.value();
    boolean literal =
        value != null
            && use.direct()
            && value.kind() == Token.Kind.STRING
            && (narrowTypes || !value.hasUnicodeEscape());
    if (literal && use.array() && value.value().stripLeading().startsWith("{")) {
      array(use, value, type);
    } else if (literal && !use.array() && type == PgType.BYTEA) {
      byte[] bytes = (byte[]) Objects.requireNonNull(decode(value.value(), type).value());
      replace(value, "unhex('" + HexFormat.of().formatHex(bytes) + "')");
    } else if (narrowTypes && type == PgType.NUMERIC && !use.sized()) {
      numeric(use);
    }
    if (narrowTypes && use.name().isWord("FLOAT") && !use.sized()) {
      // No driver casts a bare number, so that expression is the user's own.
      if (value == null || value.kind() == Token.Kind.NUMBER) {
        warnings.add(FLOAT_WARNING);
      } else {
        replace(use.name(), "DOUBLE");
      }
    }
  }

  private void array(TypeUse use, Token value, PgType element) {
    PgValue list = decode(value.value(), element.array());
    replace(value, SqlText.string(Objects.requireNonNull(list.text())));
    if (element == PgType.NUMERIC && !use.sized()) {
      replace(use.name(), Objects.requireNonNull(list.cast()).replace("[]", ""));
    }
  }

  /** Gives a number the precision and scale that it needs, unless the defaults hold it. */
  private void numeric(TypeUse use) {
    Token value = use.value();
    String written = value == null ? "" : textOf(value);
    if (written == null) {
      return;
    }
    BigDecimal number = use.array() ? null : findNumber(written);
    if (number == null) {
      warnings.add(NUMERIC_WARNING);
      return;
    }
    int integerDigits = Math.max(0, number.precision() - number.scale());
    if (number.scale() > DEFAULT_SCALE || integerDigits > DEFAULT_PRECISION - DEFAULT_SCALE) {
      int precision = Math.max(DEFAULT_PRECISION, integerDigits + number.scale());
      replace(use.name(), "DECIMAL(" + precision + "," + number.scale() + ")");
    }
  }

  /** Returns null for a parameter that is NULL or has no value yet. */
  private @Nullable String textOf(Token value) {
    if (value.kind() != Token.Kind.PARAMETER) {
      return value.value();
    }
    String digits = value.text().substring(1);
    int index = digits.matches("\\d{1,5}") ? Integer.parseInt(digits) - 1 : -1;
    return index < 0 || index >= parameters.size()
        ? null
        : new PgValue(parameters.get(index), null).text();
  }

  private @Nullable BigDecimal findNumber(String written) {
    try {
      return !written.isEmpty() && decode(written, PgType.NUMERIC).value() instanceof BigDecimal n
          ? n
          : null;
    } catch (PgException failure) {
      if (failure.state() == SqlState.NUMERIC_VALUE_OUT_OF_RANGE) {
        throw failure;
      }
      // DuckDB reads further notations, such as 1_000, and reports an invalid one.
      return null;
    }
  }

  private PgValue decode(String written, PgType type) {
    return decoder.decode(written.getBytes(StandardCharsets.UTF_8), type, false);
  }

  private void replace(Token token, String replacement) {
    edits.add(new EditedText.Edit(token, replacement));
  }
}
