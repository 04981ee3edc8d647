package dev.weir.engine.dialect.query;

import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Fragment;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.dialect.query.Operand.Kind;
import org.jspecify.annotations.Nullable;

/** Rewrites the operators of {@code json} and {@code jsonb}, which DuckDB treats as text. */
final class JsonRules {
  private JsonRules() {}

  /** Returns null if the operator needs no rule of this class. */
  static @Nullable Operand rewrite(Expr.Call operator, Operand a, Operand b) {
    return switch (operator.name()) {
      case PostgresSyntax.JSON_MEMBER ->
          call("pg_op_json", container(operator, a, b), b.sql(), Kind.JSON);
      case PostgresSyntax.JSON_MEMBER_TEXT ->
          call("pg_op_json_text", container(operator, a, b), b.sql(), Kind.TEXT);
      case PostgresSyntax.JSON_PATH -> call("pg_json_path", a, ArrayRules.asList(b), Kind.JSON);
      case PostgresSyntax.JSON_PATH_TEXT ->
          call("pg_json_path_text", a, ArrayRules.asList(b), Kind.TEXT);
      case PostgresSyntax.JSON_HAS -> call("pg_op_json_has", a, b.sql(), Kind.OTHER);
      case PostgresSyntax.JSON_HAS_ANY ->
          call("pg_op_json_has_any", a, ArrayRules.asList(b), Kind.OTHER);
      case PostgresSyntax.JSON_HAS_ALL ->
          call("pg_op_json_has_all", a, ArrayRules.asList(b), Kind.OTHER);
      case "-" ->
          a.kind() == Kind.JSON || isKey(b)
              ? call("pg_op_json_without", a, b.sql(), Kind.JSON)
              : null;
      default -> null;
    };
  }

  static Kind resultOf(Expr.Call call) {
    return call.name().matches("to_jsonb|jsonb_(build_.*|extract_path|strip_nulls|object)")
        ? Kind.JSON
        : Kind.UNKNOWN;
  }

  /** Returns a value that is equal, or also ordered, as the document is in PostgreSQL. */
  static Operand key(Operand document, boolean ordered) {
    return document.in(ordered ? "pg_op_json_order" : "pg_op_json_identity", Kind.OTHER);
  }

  static Operand sortKey(Operand value) {
    return value.kind() == Kind.JSON ? key(value, true) : value;
  }

  /** Returns whether a key was replaced. */
  static boolean convertWindowKeys(Translation translation, Expr expression) {
    boolean replaced = false;
    for (Node child : expression.children()) {
      if (translation.get(child).kind() == Kind.JSON
          && expression instanceof Expr.Call call
          && call.isWindowKey(child)) {
        translation.set(child, sortKey(translation.get(child)));
        replaced = true;
      }
    }
    return replaced;
  }

  /**
   * Text, or a word that is no number, time or interval, can only be subtracted from a document.
   */
  private static boolean isKey(Operand value) {
    String text = value.string();
    return text == null
        ? value.kind() == Kind.TEXT
        : text.matches(
            "(?i)(?!(nan|inf|infinity|epoch|now|today|tomorrow|yesterday)$|pt?\\d)[\\p{L}_]\\S*");
  }

  /** Only the syntax distinguishes jsonb, whose scalars have an element 0, from json. */
  private static Operand container(Expr.Call operator, Operand document, Operand selector) {
    if (selector.kind().isUntyped()) {
      return document;
    }
    Expr source = operator.arguments().getFirst();
    while (source instanceof Expr.Call step
        && step.arguments().size() == 2
        && (step.name().equals(PostgresSyntax.JSON_MEMBER)
            || step.name().equals(PostgresSyntax.JSON_PATH))) {
      source = step.arguments().getFirst();
    }
    boolean jsonb =
        (source instanceof Expr.Cast cast && cast.type().name().endsWith("JSONB"))
            || (source instanceof Expr.Call call && resultOf(call) == Kind.JSON);
    return jsonb ? document.in("pg_op_jsonb_indexed", Kind.JSON) : document;
  }

  private static Operand call(String macro, Operand document, Fragment argument, Kind kind) {
    return Operand.of(Fragment.call(macro, document.sql(), argument), kind);
  }
}
