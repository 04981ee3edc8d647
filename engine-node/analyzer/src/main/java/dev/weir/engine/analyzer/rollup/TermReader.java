package dev.weir.engine.analyzer.rollup;

import dev.weir.engine.analyzer.refresh.RowExpressions;
import dev.weir.engine.analyzer.scope.Scope;
import dev.weir.engine.analyzer.scope.ScopeResolver;
import dev.weir.engine.analyzer.scope.Source;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Operator;
import dev.weir.sql.FilterLiterals;
import dev.weir.sql.SqlText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Converts allow-listed expressions to terms. Not thread-safe. */
final class TermReader {
  /** Functions and keywords whose value is constant within a statement. */
  private static final Set<String> CLOCK =
      Set.of("now", "today", "current_date", "current_timestamp", "get_current_timestamp");

  /** Macros that use only the type of their last argument. */
  private static final Set<String> TYPED_BY_SAMPLE =
      Set.of(FilterLiterals.MACRO, "pg_op_as_type_of", "pg_op_number");

  private static final Set<String> CAST_TYPES =
      Set.of(
          "BOOLEAN",
          "BOOL",
          "TINYINT",
          "SMALLINT",
          "INTEGER",
          "INT",
          "INT2",
          "INT4",
          "INT8",
          "BIGINT",
          "HUGEINT",
          "FLOAT",
          "FLOAT4",
          "FLOAT8",
          "DOUBLE",
          "DECIMAL",
          "NUMERIC",
          "VARCHAR",
          "TEXT",
          "DATE",
          "TIME",
          "INTERVAL",
          "UUID",
          TermTypes.TIMESTAMP,
          TermTypes.TIMESTAMPTZ);

  private final RowScope scope;
  private final TermTypes types;
  private final TimeGrains grains;
  private final Map<Expr, @Nullable Term> terms = new IdentityHashMap<>();

  TermReader(RowScope scope, TermTypes types, TimeGrains grains) {
    this.scope = scope;
    this.types = types;
    this.grains = grains;
  }

  static boolean isClock(String name) {
    return CLOCK.contains(name);
  }

  static boolean isClockKeyword(String name) {
    String folded = Scope.fold(name);
    return isClock(folded) && folded.startsWith("current_");
  }

  /** Returns whether a call yields one value per row, and the same for equal arguments. */
  static boolean isScalar(Expr.Call call) {
    return !call.window()
        && !call.modified()
        && call.filter() == null
        && !isMethod(call)
        && (isClock(call.name()) || RowExpressions.isDeterministic(call.name()));
  }

  /** In {@code column.upper()}, the path hides an argument. */
  static boolean isMethod(Expr.Call call) {
    List<String> path = call.path();
    return path.size() > 2 || (path.size() == 2 && !path.getFirst().equals("main"));
  }

  /** Returns the term of an expression, or refuses its innermost unsupported part. */
  Term require(Expr expression) {
    Term term = find(expression);
    if (term != null) {
      return term;
    }
    for (Node child : expression.children()) {
      if (child instanceof Expr operand && !(child instanceof Expr.TypeName)) {
        require(operand);
      }
    }
    throw unsupported(expression);
  }

  /**
   * Refuses if a derived table may have a name that was read without a qualifier, because the
   * rewrite would hide DuckDB's error.
   */
  void requireUnambiguous(FromItem joined) {
    Set<String> unqualified = new HashSet<>();
    terms.forEach(
        (expression, term) -> {
          if (term != null
              && expression instanceof Expr.Column column
              && column.path().size() == 1) {
            unqualified.add(column.path().getFirst());
          }
        });
    if (unqualified.isEmpty()) {
      return;
    }
    // A view can have more columns than the catalog lists.
    Scope<Source> derived =
        ScopeResolver.withoutCatalog()
            .resolve(joined)
            .orElseThrow(
                () ->
                    new Refusal(
                        "a column name may be ambiguous, because a joined subquery does not list its columns"));
    Refusal.unless(
        unqualified.stream().allMatch(name -> derived.find("", name).isEmpty()),
        "a column name is ambiguous");
  }

  static Refusal unsupported(Expr expression) {
    return new Refusal(
        switch (expression) {
          case Expr.Call call -> "rollups do not support this use of " + call.name();
          case Expr.Column column ->
              column.path().getLast() + " is not a column of the aggregated tables";
          default -> "rollups do not support this " + expression.origin() + " expression";
        });
  }

  /** Returns null if any part is unsupported or is not a column of the scope. */
  @Nullable Term find(Expr expression) {
    if (!terms.containsKey(expression)) {
      Term term = convert(expression);
      terms.put(
          expression,
          term == null || expression instanceof Expr.Column
              ? term
              : term.withGrain(grains.find(term)));
    }
    return terms.get(expression);
  }

  private @Nullable Term convert(Expr expression) {
    // A pattern switch would take milliseconds to link on its first use.
    if (expression instanceof Expr.Column column) {
      return column(column);
    } else if (expression instanceof Expr.Literal literal) {
      return literal(literal);
    } else if (expression instanceof Expr.Call call) {
      return call(call);
    } else if (expression instanceof Expr.Operation operation) {
      List<Term> operands = findAll(operation.operands());
      return operands == null ? null : operation(operation.operator(), operands);
    } else if (expression instanceof Expr.Cast cast) {
      return cast(cast);
    } else if (expression instanceof Expr.Parameter parameter) {
      String number = parameter.identifier();
      return Term.constant(Term.Kind.PARAMETER, number, "$" + number).asVariable();
    }
    return expression instanceof Expr.Case choice ? choice(choice) : null;
  }

  private @Nullable List<Term> findAll(List<Expr> expressions) {
    List<Term> found = new ArrayList<>();
    for (Expr expression : expressions) {
      Term term = find(expression);
      if (term == null || !expression.alias().isEmpty()) {
        return null;
      }
      found.add(term);
    }
    return found;
  }

  private @Nullable Term column(Expr.Column column) {
    Term field = scope.findTerm(column.path());
    if (field != null) {
      return field;
    }
    String name = Scope.fold(String.join(".", column.path()));
    return isClockKeyword(name) ? Term.constant(Term.Kind.CALL, name, name).asVariable() : null;
  }

  private static @Nullable Term literal(Expr.Literal literal) {
    String text = literal.text();
    return switch (literal.kind()) {
      case STRING -> Term.string(text);
      case INTEGER, NUMERIC, BOOLEAN ->
          Term.constant(Term.Kind.LITERAL, text, text.startsWith("-") ? "(" + text + ")" : text);
      case NULL_LITERAL -> Term.constant(Term.Kind.LITERAL, "NULL", "NULL");
      case OTHER -> null;
    };
  }

  private @Nullable Term call(Expr.Call call) {
    String name = call.name();
    if (name.equals("struct_pack")) {
      return isScalar(call) ? struct(call) : null;
    }

    boolean named = !String.join("", call.argumentNames()).isEmpty();
    // Filters on fractions test the type of their operand.
    boolean scalar = isScalar(call) || name.equals("typeof");
    List<Term> arguments = scalar && !named ? findAll(call.arguments()) : null;
    if (arguments == null) {
      return null;
    }
    if (name.equals(Expr.WIDEN)
        && arguments.size() == 1
        && !arguments.getFirst().variable()
        && arguments.getFirst().readsRows()
        && !types.of(arguments.getFirst()).contains("FLOAT")) {
      return arguments.getFirst();
    }
    if (TYPED_BY_SAMPLE.contains(name) && !arguments.isEmpty()) {
      Term sample = arguments.getLast();
      if (sample.readsRows() && !sample.variable()) {
        arguments.set(
            arguments.size() - 1,
            Term.cast(Term.constant(Term.Kind.LITERAL, "NULL", "NULL"), types.of(sample)));
      }
    }
    Term term = Term.call(name, arguments);
    return isClock(name) ? term.asVariable() : term;
  }

  /** Returns null if a field has no name, because it is then named after its column. */
  private @Nullable Term struct(Expr.Call call) {
    List<String> text = new ArrayList<>();
    List<Term> values = new ArrayList<>();
    for (int i = 0; i < call.arguments().size(); i++) {
      Term value = find(call.arguments().get(i));
      String field = call.argumentNames().get(i);
      if (value == null || field.isEmpty()) {
        return null;
      }
      text.add((i == 0 ? "{" : ", ") + SqlText.string(field) + ": ");
      values.add(value);
    }
    text.add("}");
    return values.isEmpty() ? null : Term.of(Term.Kind.OTHER, call.name(), text, values);
  }

  private static @Nullable Term operation(Operator operator, List<Term> operands) {
    Term.Kind test = Term.Kind.COMPARISON;
    return switch (operator) {
      case AND, OR -> Term.infix(Term.Kind.LOGIC, operator.name(), operands);
      case NOT -> Term.of(Term.Kind.LOGIC, "NOT", List.of("(NOT ", ")"), operands);
      case EQUAL -> Term.infix(test, "=", operands);
      case NOT_EQUAL -> Term.infix(test, "<>", operands);
      case LESS -> Term.infix(test, "<", operands);
      case LESS_OR_EQUAL -> Term.infix(test, "<=", operands);
      case GREATER -> Term.infix(test, ">", operands);
      case GREATER_OR_EQUAL -> Term.infix(test, ">=", operands);
      case DISTINCT_FROM -> Term.infix(test, "IS DISTINCT FROM", operands);
      case NOT_DISTINCT_FROM -> Term.infix(test, "IS NOT DISTINCT FROM", operands);
      case BETWEEN -> Term.of(test, "BETWEEN", List.of("(", " BETWEEN ", " AND ", ")"), operands);
      case IS_NULL -> Term.of(test, "IS NULL", List.of("(", " IS NULL)"), operands);
      case IS_NOT_NULL -> Term.of(test, "IS NOT NULL", List.of("(", " IS NOT NULL)"), operands);
      case IN -> {
        List<String> text = new ArrayList<>(List.of("(", " IN ("));
        text.addAll(Collections.nCopies(operands.size() - 2, ", "));
        text.add("))");
        yield Term.of(test, "IN", text, operands);
      }
      case COALESCE -> Term.joined(Term.Kind.CALL, "coalesce", "coalesce(", ", ", ")", operands);
      case GROUPING, ARRAY, SUBSCRIPT, SLICE, FIELD, OTHER -> null;
    };
  }

  private @Nullable Term cast(Expr.Cast cast) {
    Term operand = find(cast.operand());
    String type = TermTypes.canonical(cast.type().name());
    List<Term> parameters = findAll(cast.type().parameters());
    if (operand == null || parameters == null || !CAST_TYPES.contains(type)) {
      return null;
    } else if (!parameters.isEmpty()) {
      if (!type.equals("DECIMAL") && !type.equals("NUMERIC")) {
        return null;
      }
      type = Term.joined(Term.Kind.OTHER, type, type + "(", ",", ")", parameters).sql();
    }
    return cast.tryCast()
        ? Term.of(
            Term.Kind.OTHER, type, List.of("TRY_CAST(", " AS " + type + ")"), List.of(operand))
        : Term.cast(operand, type);
  }

  private @Nullable Term choice(Expr.Case choice) {
    List<Expr> parts = new ArrayList<>();
    List<String> text = new ArrayList<>();
    for (int i = 0; i < choice.conditions().size(); i++) {
      parts.addAll(List.of(choice.conditions().get(i), choice.results().get(i)));
      text.addAll(List.of(i == 0 ? "CASE WHEN " : " WHEN ", " THEN "));
    }
    parts.add(choice.results().getLast());
    text.addAll(List.of(" ELSE ", " END"));
    List<Term> arguments = parts.size() == choice.children().size() ? findAll(parts) : null;
    return arguments == null ? null : Term.of(Term.Kind.OTHER, "CASE", text, arguments);
  }
}
