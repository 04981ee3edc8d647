package dev.weir.content.sqlchart;

import dev.weir.crds.query.FilterOperator;
import dev.weir.crds.query.QueryFilter;
import dev.weir.sql.Token;
import dev.weir.sql.TokenSpan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Converts a WHERE clause that compares columns with literals to filters. Pure functions. */
final class Conditions {
  /** Longer operators come first, because the lexer returns one token for each character. */
  private static final List<String> OPERATORS =
      List.of(
          "IS NOT NULL",
          "IS NULL",
          "NOT IN ( _ )",
          "IN ( _ )",
          "BETWEEN _ AND _",
          "< > _",
          "! = _",
          "> = _",
          "< = _",
          "= _",
          "> _",
          "< _");

  private Conditions() {}

  /** Returns filters that select the same rows as the WHERE clause; empty if there are none. */
  static Optional<List<QueryFilter>> convert(Select select) {
    TokenSpan where = select.clause("WHERE");
    List<QueryFilter> filters = new ArrayList<>();
    List<TokenSpan> conjuncts =
        where.isEmpty()
            ? List.of()
            : where.split(i -> where.is(i, "AND") && !closesBetween(where, i));
    for (TokenSpan conjunct : conjuncts) {
      Optional<QueryFilter> filter = convert(conjunct, select);
      if (filter.isEmpty()) {
        return Optional.empty();
      }
      filters.add(filter.get());
    }
    return Optional.of(filters);
  }

  private static boolean closesBetween(TokenSpan where, int and) {
    // A literal has one or two tokens.
    return where.is(and - 2, "BETWEEN") || where.is(and - 3, "BETWEEN");
  }

  private static Optional<QueryFilter> convert(TokenSpan conjunct, Select select) {
    int length = Math.min(conjunct.size(), conjunct.is(1, ".") ? 3 : 1);
    Optional<ColumnReference> column =
        ColumnReference.of(conjunct.slice(0, length))
            .filter(found -> Relation.of(found, select).isPresent());
    for (String operator : OPERATORS) {
      Optional<List<TokenSpan>> operands = conjunct.from(length).match(operator);
      if (operands.isPresent()) {
        if (operator.matches("[<>] (= )?_|BETWEEN.*") && hasQuotedNumber(conjunct)) {
          return Optional.empty();
        }
        return column.flatMap(
            found ->
                literals(operands.get()).map(values -> filter(found.name(), operator, values)));
      }
    }
    return Optional.empty();
  }

  /** A structured query would compare such a bound as a number, which SQL does not. */
  private static boolean hasQuotedNumber(TokenSpan tokens) {
    return tokens.stream()
        .anyMatch(
            token ->
                token.kind() == Token.Kind.STRING
                    && token.value().strip().matches("-?[\\d.]+([eE][-+]?\\d+)?"));
  }

  private static QueryFilter filter(String field, String operator, List<String> values) {
    return switch (operator) {
      case "IS NULL" -> of(field, FilterOperator.IS_NULL, values, null);
      case "IS NOT NULL" -> of(field, FilterOperator.IS_NOT_NULL, values, null);
      case "= _", "IN ( _ )" -> of(field, FilterOperator.IN, values, null);
      case "> _" -> of(field, FilterOperator.GREATER_THAN, values, null);
      case "< _" -> of(field, FilterOperator.LESS_THAN, values, null);
      case "> = _" -> range(field, values.getFirst(), null);
      case "< = _" -> range(field, null, values.getFirst());
      case "BETWEEN _ AND _" -> range(field, values.getFirst(), values.getLast());
      // In SQL, NULL is not unequal to a value.
      default -> of(field, FilterOperator.NOT_IN, values, true);
    };
  }

  private static QueryFilter of(
      String field, FilterOperator operator, List<String> values, @Nullable Boolean withNull) {
    return new QueryFilter(field, null, null, null, operator, values, withNull, null, null, null);
  }

  private static QueryFilter range(String field, @Nullable String min, @Nullable String max) {
    return new QueryFilter(
        field, null, null, null, FilterOperator.RANGE, List.of(), null, min, max, null);
  }

  private static Optional<List<String>> literals(List<TokenSpan> operands) {
    List<Optional<String>> values =
        operands.stream()
            .flatMap(operand -> operand.splitAtCommas().stream())
            .map(Conditions::literal)
            .toList();
    return values.stream().allMatch(Optional::isPresent)
        ? Optional.of(values.stream().flatMap(Optional::stream).toList())
        : Optional.empty();
  }

  private static Optional<String> literal(TokenSpan tokens) {
    TokenSpan value = tokens.size() == 2 && tokens.is(0, "DATE") ? tokens.from(1) : tokens;
    if (value.size() == 1 && value.get(0).kind() == Token.Kind.STRING) {
      return Optional.of(value.get(0).value());
    }
    return Optional.of(tokens.compact())
        .filter(text -> text.matches("-?\\d+(\\.\\d+)?|(?i:true|false)"));
  }
}
