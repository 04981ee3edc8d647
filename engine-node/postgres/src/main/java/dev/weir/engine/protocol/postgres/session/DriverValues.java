package dev.weir.engine.protocol.postgres.session;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.SqlDialect;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.engine.analyzer.command.parse.CommandParser;
import dev.weir.engine.protocol.postgres.session.TypeUses.TypeUse;
import dev.weir.engine.protocol.postgres.type.PgValue;
import dev.weir.engine.protocol.postgres.type.ValueDecoder;
import dev.weir.engine.protocol.postgres.wire.PgException;
import dev.weir.engine.protocol.postgres.wire.SqlState;
import dev.weir.sql.EditedText;
import dev.weir.sql.SqlLexer;
import dev.weir.sql.SqlSyntaxException;
import dev.weir.sql.SqlText;
import dev.weir.sql.StatementPart;
import dev.weir.sql.Token;
import dev.weir.sql.TokenSpan;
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
 * rounds the number. In DuckDB's dialect, any other use of a type that is narrower than in
 * PostgreSQL is refused. In PostgreSQL's dialect, the gateway widens those types.
 */
final class DriverValues {
  private static final Pattern CANDIDATE =
      Pattern.compile(
          "bytea|float|numeric|dec|to_date|to_timestamp|\\[]|\\\\x", Pattern.CASE_INSENSITIVE);
  static final List<String> NARROW_TYPES = List.of("FLOAT", "NUMERIC", "DECIMAL", "DEC");
  private static final Pattern HEX_STRING = Pattern.compile("'\\\\{1,2}x\\p{XDigit}{4,}+'");

  /** The precision and scale of DuckDB's DECIMAL if the statement specifies none. */
  private static final int DEFAULT_PRECISION = 18;

  private static final int DEFAULT_SCALE = 3;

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
  private boolean createsTableAs;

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
   * @throws PgException if a value is malformed, or has more digits than a DECIMAL holds, or if a
   *     type would round values that PostgreSQL retains
   */
  static Translation translate(
      String sql, List<@Nullable Object> parameters, ZoneId zone, SqlDialect dialect) {
    if (!CANDIDATE.matcher(sql).find()) {
      return new Translation(sql, Set.of());
    }
    DriverValues values = new DriverValues(DateLiterals.translate(sql), parameters, zone, dialect);
    try {
      if (values.narrowTypes) {
        values.requireSizedColumns(sql);
      }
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

  private void requireSizedColumns(String written) {
    if (!new SqlLexer(written).next().isWordIn(List.of("CREATE", "ALTER"))) {
      return;
    }
    List<StatementPart> parts = new ArrayList<>();
    try {
      createsTableAs =
          CommandParser.parse(written, parts::add).orElse(null)
              instanceof TableCommand.CreateTableAs;
    } catch (WeirException malformed) {
      // The gateway reports it.
      return;
    }
    for (StatementPart part : parts) {
      if (part.kind() == StatementPart.Kind.TYPE) {
        TokenSpan type = TokenSpan.of(written.substring(part.start(), part.end()));
        for (int i = 0; i < type.size(); i++) {
          // Before another name, the word is the name of a struct's field.
          if (type.get(i).isWordIn(NARROW_TYPES)
              && !type.is(i + 1, "(")
              && !type.at(i + 1).isName()) {
            throw narrow(type.get(i));
          }
        }
      }
    }
  }

  private static PgException narrow(Token type) {
    boolean real = type.isWord("FLOAT");
    return new PgException(
        SqlState.FEATURE_NOT_SUPPORTED,
        "in DuckDB's dialect, %s without a precision %s, unlike in PostgreSQL"
            .formatted(type.upper(), real ? "has only 32 bits" : "rounds to three decimal places"),
        "Write %s or DOUBLE PRECISION, or connect to the database postgres."
            .formatted(real ? "REAL" : "NUMERIC(precision, scale)"));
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
      if (value == null) {
        throw narrow(use.name());
      }
      replace(use.name(), "DOUBLE");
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
    // The cast may give a column its type. No driver casts a bare number, so the user can size it.
    if (number == null || (createsTableAs && value != null && value.kind() == Token.Kind.NUMBER)) {
      throw narrow(use.name());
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
