package dev.weir.engine.analyzer.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An expression. The short name avoids a clash with Iceberg's {@code Expression}. */
public sealed interface Expr extends Node {
  /** The macro with which PostgreSQL's dialect converts a FLOAT, and no other type, to DOUBLE. */
  String WIDEN = "pg_op_widen";

  /** Returns the argument if this is a call of {@link #WIDEN}; otherwise this. */
  default Expr unwidened() {
    return this instanceof Call call && call.name().equals(WIDEN) && call.arguments().size() == 1
        ? call.arguments().getFirst()
        : this;
  }

  /** Returns the name of a select item; empty if DuckDB generates it from the item's SQL. */
  default String resultName() {
    return alias().isEmpty() && this instanceof Column column ? column.path().getLast() : alias();
  }

  /** Splits a condition at AND. */
  static List<Expr> conjuncts(@Nullable Expr condition) {
    List<Expr> conjuncts = new ArrayList<>();
    if (condition instanceof Operation and && and.operator() == Operator.AND) {
      for (Expr operand : and.operands()) {
        conjuncts.addAll(conjuncts(operand));
      }
    } else if (condition != null) {
      conjuncts.add(condition);
    }
    return conjuncts;
  }

  /** Lists the nodes of a type in an expression, outside its subqueries. */
  static <T extends Expr> List<T> findOwn(@Nullable Expr root, Class<T> type) {
    List<T> found = new ArrayList<>();
    if (root != null) {
      root.walk(
          node -> {
            if (type.isInstance(node)) {
              found.add(type.cast(node));
            }
            return !(node instanceof Query);
          });
    }
    return found;
  }

  /** Returns whether two expressions differ at most in their position and their own alias. */
  default boolean isSameAs(Expr other) {
    return content().equals(other.content());
  }

  private List<?> content() {
    // An inner alias is significant: it names a field of a struct.
    return findAll(Node.class).stream()
        .map(node -> Map.entry(node == this ? "" : node.alias(), Attributes.of(node)))
        .toList();
  }

  /** A name such as {@code t.column.field}. {@code current_date} also parses as a column. */
  record Column(Origin origin, List<String> path) implements Expr {}

  /** A column by position, such as {@code #1}. */
  record Positional(Origin origin) implements Expr {
    /** Returns the column's position in the FROM clause, from 1. */
    public int position() {
      return origin.json.path("index").asInt();
    }
  }

  /**
   * A {@code *} or, if {@code columns}, a {@code COLUMNS(…)}. Column names are lowercase.
   *
   * @param qualifier the table or struct before {@code .*}; empty if there is none
   * @param selector the pattern, list or lambda function that selects columns
   * @param excludesQualified whether EXCLUDE also has qualified names, which {@code excluded} omits
   */
  record Star(
      Origin origin,
      String qualifier,
      boolean columns,
      @Nullable Expr selector,
      List<String> excluded,
      boolean excludesQualified,
      Map<String, Expr> replaced,
      Map<String, String> renamed)
      implements Expr {
    /** Returns whether the star yields all columns unchanged. */
    public boolean isPlain() {
      return !columns
          && !excludesQualified
          && excluded.isEmpty()
          && replaced.isEmpty()
          && renamed.isEmpty();
    }
  }

  /** A literal. The text of a string is unquoted. */
  record Literal(Origin origin, LiteralKind kind, String text) implements Expr {}

  /** The kind of a literal. {@code NUMERIC} has a fraction or an exponent. */
  enum LiteralKind {
    INTEGER,
    NUMERIC,
    STRING,
    BOOLEAN,
    NULL_LITERAL,
    OTHER
  }

  /** A placeholder, identified by its name or its one-based number. */
  record Parameter(Origin origin, String identifier) implements Expr {}

  /**
   * A call of a function or of an operator such as {@code +} or {@code ~~} (LIKE).
   *
   * @param name the lowercase last part of {@code path}
   * @param argumentNames one for each argument; empty for a positional argument
   * @param window whether the call has an OVER clause
   * @param modified whether the call has DISTINCT, ORDER BY or EXPORT_STATE
   */
  record Call(
      Origin origin,
      String name,
      List<String> path,
      List<Expr> arguments,
      List<String> argumentNames,
      @Nullable Expr filter,
      boolean window,
      boolean modified)
      implements Expr {
    /** Returns whether DISTINCT is the only modifier of an aggregate. */
    public boolean isOnlyDistinct() {
      return has("distinct")
          && !has("export_state")
          && origin.json.path("order_bys").path("orders").isEmpty();
    }

    /** Returns the sort key if one ascending key is the only modifier of an aggregate. */
    public @Nullable Expr findOnlyAscendingKey() {
      String direction = origin.json.path("order_bys").path("orders").path(0).path("type").asText();
      if (!has("distinct") && !has("export_state") && !direction.equals("DESCENDING")) {
        for (Node child : children()) {
          if (child instanceof Query.OrderBy order && order.keys().size() == 1) {
            return order.keys().getFirst();
          }
        }
      }
      return null;
    }

    /** Returns whether this is {@code name() OVER (PARTITION BY children)}. */
    public boolean hasOnlyPartitionKeys() {
      return window
          && !modified
          && !children().isEmpty()
          && children().size() == origin.json.path("partitions").size()
          && origin.json.path("start").asText().equals("UNBOUNDED_PRECEDING")
          && origin.json.path("end").asText().equals("CURRENT_ROW_RANGE")
          && origin.json.path("exclude_clause").asText().equals("NO_OTHER");
    }

    private boolean has(String flag) {
      return origin.json.path(flag).asBoolean();
    }

    /** Returns whether a child is a key of the ORDER BY of the window. */
    public boolean isWindowKey(Node child) {
      return origin
          .json
          .path("orders")
          .valueStream()
          .anyMatch(key -> key.path("expression") == child.origin().json);
    }
  }

  /** An operator that is not a function. NOT IN and NOT BETWEEN parse as two operations. */
  record Operation(Origin origin, Operator operator, List<Expr> operands) implements Expr {}

  /** A CASE, with one result for each condition followed by the result of ELSE. */
  record Case(Origin origin, List<Expr> conditions, List<Expr> results) implements Expr {}

  /** A cast, or a typed literal such as {@code DATE '2026-01-31'}. */
  record Cast(Origin origin, Expr operand, TypeName type, boolean tryCast) implements Expr {}

  /** A type by its uppercase qualified name. The parameters are literals or nested types. */
  record TypeName(Origin origin, String name, List<Expr> parameters) implements Expr {
    /** Returns whether this is a list or an array, whose element type is the first parameter. */
    public boolean isList() {
      return (name.equals("LIST") || name.equals("ARRAY"))
          && !parameters.isEmpty()
          && parameters.getFirst() instanceof TypeName;
    }

    /** Returns the lowercase name of the type or of its elements, without a schema. */
    public String baseName() {
      return isList()
          ? ((TypeName) parameters.getFirst()).baseName()
          : name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
    }
  }

  /** A lambda function. With {@code arrow}, it may also be the JSON operator {@code ->}. */
  record Lambda(Origin origin, Expr parameters, Expr body, boolean arrow) implements Expr {}

  /** A scalar, EXISTS, IN or ANY subquery. */
  record Subquery(Origin origin, Query query, boolean exists) implements Expr {
    /** Returns the left operand of IN or ANY; otherwise null. */
    public @Nullable Expr operand() {
      return children().stream()
          .filter(Expr.class::isInstance)
          .map(Expr.class::cast)
          .findAny()
          .orElse(null);
    }

    /** Returns the comparison of IN or ANY. ALL parses as NOT ANY of the opposite comparison. */
    public Operator comparison() {
      return Operator.of(origin.json.path("comparison_type").asText());
    }
  }

  /** Any other kind, such as COLLATE. */
  record Other(Origin origin) implements Expr {}
}
