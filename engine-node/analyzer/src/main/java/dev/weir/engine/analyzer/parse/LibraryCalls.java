package dev.weir.engine.analyzer.parse;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.function.FunctionLibrary;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Query;
import dev.weir.sql.EditedText.Edit;
import dev.weir.sql.Token;
import dev.weir.sql.TokenSpan;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Rewrites the calls of {@link FunctionLibrary} functions that a macro of the same name cannot
 * serve: aggregates, variadic functions, further signatures of DuckDB's functions, and the alias of
 * a function in FROM. The result needs no further rewrite.
 */
final class LibraryCalls {
  private final String sql;
  private final TokenSpan tokens;
  private final Query root;

  /** The index of each token by its offset in UTF-8 bytes, as the syntax tree counts. */
  private final Map<Integer, Integer> startingAt = new HashMap<>();

  private final Map<Integer, Integer> endingAt = new HashMap<>();
  private final List<Edit> edits = new ArrayList<>();
  private final Set<String> bareNames = new HashSet<>();
  private final Set<String> valueQualifiers = new HashSet<>();

  private LibraryCalls(String sql, Query root) {
    this.sql = sql;
    this.tokens = TokenSpan.of(sql);
    this.root = root;
  }

  /** Returns whether {@link #rewrite} may change a call. */
  static boolean affects(Expr.Call call) {
    return FunctionLibrary.findAggregate(call.name()).isPresent()
        || FunctionLibrary.findAddedVariant(call.name(), call.arguments().size()).isPresent()
        || (call.parent() instanceof FromItem.TableFunction
            && FunctionLibrary.returnsRows(call.name()));
  }

  /** Returns the edits of {@code sql} for the {@code calls} in its syntax tree. */
  static List<Edit> rewrite(String sql, Query root, List<Expr.Call> calls) {
    LibraryCalls rewriter = new LibraryCalls(sql, root);
    rewriter.index();
    // The tree repeats some expressions, such as the operand of a simple CASE.
    Set<Integer> seen = new HashSet<>();
    for (Expr.Call call : calls) {
      Node node =
          call.parent() instanceof FromItem.TableFunction item && item.call() == call ? item : call;
      Integer first = rewriter.startingAt.get(node.origin().start());
      if (first != null && seen.add(first)) {
        rewriter.rewrite(call, node, first);
      }
    }
    return rewriter.edits;
  }

  private void index() {
    int bytes = 0;
    int position = 0;
    for (int i = 0; i < tokens.size(); i++) {
      Token token = tokens.get(i);
      bytes += byteLength(sql.substring(position, token.start()));
      startingAt.put(bytes, i);
      bytes += byteLength(token.text());
      endingAt.put(bytes, i);
      position = token.end();
    }
    for (Expr.Column column : root.findAll(Expr.Column.class)) {
      String first = column.path().getFirst().toLowerCase(Locale.ROOT);
      if (column.path().size() == 1) {
        bareNames.add(first);
      } else if (column.path().get(1).equalsIgnoreCase("value")) {
        valueQualifiers.add(first);
      }
    }
  }

  private void rewrite(Expr.Call call, Node node, int first) {
    int name =
        tokens.at(first).isNamed("pg_catalog") && tokens.is(first + 1, ".") ? first + 2 : first;
    int close = tokens.closing(name + 1);
    if (!tokens.at(name).isNamed(call.name()) || close < 0) {
      return;
    }
    if (node instanceof FromItem.TableFunction function) {
      // DuckDB ignores the clause after a table macro.
      if (function.withOrdinality()) {
        throw new WeirException(
            ErrorCode.STATEMENT_NOT_SUPPORTED,
            "WITH ORDINALITY is not supported for " + call.name().replaceFirst("^pg_", ""),
            "Use unnest of an array WITH ORDINALITY, or generate_series for the positions.");
      }
      nameColumn(call, node.alias(), close);
      return;
    }
    int count = call.arguments().size();
    String macro = FunctionLibrary.findAddedVariant(call.name(), count).orElse(null);
    if (macro == null) {
      Integer last = endingAt.get(call.origin().end());
      macro = aggregate(call, name + 1, close, last == null ? close : last);
    }
    edits.add(new Edit(tokens.get(first).start(), tokens.get(name).end(), macro));
  }

  /** Applies the aggregate's clauses to DuckDB's {@code list}, and returns the new name. */
  private String aggregate(Expr.Call call, int open, int close, int last) {
    int count = FunctionLibrary.findAggregate(call.name()).orElseThrow();
    if (call.arguments().size() != count) {
      throw new WeirException(
          ErrorCode.FUNCTION_NOT_ALLOWED,
          "function " + call.name() + " does not take " + call.arguments().size() + " arguments",
          count == 1 ? "Pass one value." : "Pass a key and a value.");
    }
    if (call.name().equals("every")) {
      return "bool_and";
    }
    if (count == 2) {
      TokenSpan inside = tokens.inside(open);
      insertAfter(
          inside.is(0, "DISTINCT") || inside.is(0, "ALL") ? open + 1 : open, " pg_json_member(");
      int order = inside.find(i -> inside.is(i, "ORDER", "BY"));
      insertAfter(order < inside.size() ? open + order : close - 1, ")");
    }
    insertAfter(last, ")");
    return "pg_" + call.name() + "(list";
  }

  /**
   * In PostgreSQL, the alias of a function with one column also denotes that column. DuckDB would
   * read it as a struct of the row.
   */
  private void nameColumn(Expr.Call call, String alias, int close) {
    String folded = alias.toLowerCase(Locale.ROOT);
    int index = tokens.is(close + 1, "AS") ? close + 2 : close + 1;
    if (!bareNames.contains(folded) || tokens.is(index + 1, "(") || call.name().contains("_each")) {
      return;
    }
    if (valueQualifiers.contains(folded) && !folded.equals("value")) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "the result of " + call.name() + " is used as both " + alias + " and " + alias + ".value",
          "Write " + alias + ".value in every place.");
    }
    insertAfter(index, "(" + tokens.at(index).text() + ")");
  }

  private static int byteLength(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }

  private void insertAfter(int index, String text) {
    int end = tokens.get(index).end();
    edits.add(new Edit(end, end, text));
  }
}
