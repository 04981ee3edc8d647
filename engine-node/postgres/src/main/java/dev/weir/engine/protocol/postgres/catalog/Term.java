package dev.weir.engine.protocol.postgres.catalog;

import dev.weir.sql.SqlText;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A translated piece of a statement: a keyword, a symbol, or an operand with its subscripts and
 * casts. Immutable.
 *
 * @param sql the text in DuckDB's dialect
 * @param label the name that PostgreSQL gives a result column that consists of this term
 * @param printed for a value of a type such as {@code regclass}, whose {@code sql} is an OID, the
 *     expression for the object's name; otherwise the same as {@code sql}
 * @param value the content of a string literal; null for any other term
 */
record Term(Kind kind, String sql, String label, String printed, @Nullable String value) {
  static final String UNNAMED = "?column?";

  /** The columns of type {@code int2vector} or {@code oidvector}, whose subscripts start at 0. */
  static final Set<String> VECTORS =
      Set.of("indkey", "indoption", "indclass", "indcollation", "proargtypes");

  /** The syntactic role of a term. */
  enum Kind {
    KEYWORD,
    SYMBOL,
    /** A possibly qualified identifier or asterisk. */
    NAME,
    PARAMETER,
    /** ANY or ALL with a string literal or a parameter that has no cast. */
    UNTYPED_ARRAY,
    EXPRESSION
  }

  static Term of(Kind kind, String sql) {
    return new Term(kind, sql, UNNAMED, sql, null);
  }

  static Term name(String sql, String label) {
    return new Term(Kind.NAME, sql, label, sql, null);
  }

  /** Returns a name that may refer to a column of a system relation. */
  static Term column(String sql, String label) {
    return SystemRelations.holdsFunction(label)
        ? new Term(Kind.NAME, sql, label, SystemFunctions.call("regprocout", sql), null)
        : name(sql, label);
  }

  static Term expression(String sql, String label) {
    return new Term(Kind.EXPRESSION, sql, label, sql, null);
  }

  static Term string(String value) {
    String sql = SqlText.string(value);
    return new Term(Kind.EXPRESSION, sql, UNNAMED, sql, value);
  }

  /** Returns whether this is the given symbol or lowercase keyword. */
  boolean is(String text) {
    return !isOperand() && sql.equals(text);
  }

  boolean isOperand() {
    return kind != Kind.KEYWORD && kind != Kind.SYMBOL;
  }

  boolean isVector() {
    return kind == Kind.NAME && VECTORS.contains(label);
  }

  /** Returns this term for a place where PostgreSQL converts its value to text. */
  Term asPrinted() {
    return isObject() ? expression(printed, label) : this;
  }

  /** Returns whether the value is an OID that is printed as a name, or an array of those. */
  boolean isObject() {
    return !printed.equals(sql);
  }

  static String join(List<Term> terms) {
    return terms.stream().map(Term::sql).collect(Collectors.joining(" "));
  }

  /** Splits terms at a symbol. Returns one empty part for no terms. */
  static List<List<Term>> split(List<Term> terms, String separator) {
    List<List<Term>> parts = new ArrayList<>();
    int start = 0;
    for (int i = 0; i <= terms.size(); i++) {
      if (i == terms.size() || terms.get(i).is(separator)) {
        parts.add(terms.subList(start, i));
        start = i + 1;
      }
    }
    return parts;
  }
}
