package dev.weir.engine.dialect.query;

import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Fragment;
import dev.weir.engine.analyzer.syntax.Operator;
import dev.weir.engine.analyzer.syntax.Query;
import dev.weir.engine.dialect.query.Operand.Kind;
import java.util.List;

/**
 * Gives the string literals in a column of a set operation or of VALUES the type of its other rows.
 * DuckDB would convert those rows to strings instead.
 */
final class ColumnLiterals {
  private final Translation translation;
  private final Choices choices;

  ColumnLiterals(Translation translation) {
    this.translation = translation;
    this.choices = new Choices(translation);
  }

  /** Converts a string to the type of a sample. A number retains the digits that it needs. */
  static Fragment convert(Operand written, Operand sample) {
    Operand number = written.asNumber();
    return number.kind().isExact()
        ? Fragment.call("pg_op_decimal_literal", written.sql(), number.sql(), sample.sql())
        : Fragment.call("pg_op_as_type_of", written.sql(), sample.sql());
  }

  /** Returns an expression of the common type of several samples. */
  static Operand combine(List<Operand> samples) {
    return Operand.of(Fragment.operation(Operator.COALESCE, Operand.sql(samples)));
  }

  /** Returns whether a word in a column may have another type than text, such as an enum. */
  boolean mayConvertWords(List<Query.Select> selects, int index) {
    for (Query.Select select : selects) {
      if (select.items().stream().anyMatch(SelectRules::expands)) {
        return true;
      }
      if (index < select.items().size() && isTyped(select.items().get(index))) {
        Expr item = select.items().get(index);
        return translation.get(item).kind() != Kind.UNKNOWN
            || choices.mayBeEnum(item)
            || ArrayRules.isUnnest(item);
      }
    }
    return false;
  }

  /** Converts the strings in a column of VALUES that no other rule has converted. */
  void convertRemaining(List<Expr> column) {
    List<Expr> typed = column.stream().filter(this::isTyped).toList();
    Kind kind = Arithmetic.common(translation.get(typed));
    if (typed.isEmpty() || kind == Kind.TEXT) {
      return;
    }
    typed.stream()
        .filter(each -> kind == Kind.UNKNOWN && translation.get(each).kind() == kind)
        .findFirst()
        .ifPresent(sample -> convertAll(column, sample));
    // DuckDB combines the rows in order, and two strings make the column text.
    List<Expr> leading =
        column.stream()
            .takeWhile(each -> translation.get(each).kind().isUntyped())
            .filter(each -> translation.get(each).kind() == Kind.STRING)
            .toList();
    if (leading.size() > 1) {
      Operand first = translation.get(leading.getFirst());
      translation.set(leading.getFirst(), Operand.of(convert(first, choices.common(typed))));
    }
  }

  private void convertAll(List<Expr> column, Expr sample) {
    for (Expr each : column) {
      Operand value = translation.get(each);
      if (value.kind() != Kind.STRING) {
        continue;
      }
      if (sample instanceof Expr.Cast cast) {
        // A list can have thousands of rows, and each call of a macro takes a millisecond.
        translation.set(each, Operand.of(value.sql().cast(translation.get(cast.type()).sql())));
      } else if (choices.mayBeEnum(sample) || value.asNumber().kind().isExact()) {
        translation.set(each, Operand.of(convert(value, translation.get(sample))));
      }
    }
  }

  private boolean isTyped(Expr item) {
    return !translation.get(item).kind().isUntyped()
        && !(item instanceof Expr.Literal literal && literal.kind() == Expr.LiteralKind.STRING);
  }
}
