package dev.weir.engine.dialect.query;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Fragment;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.TreeEditor;
import java.nio.charset.StandardCharsets;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * The rewritten nodes of one statement, and its text. A rule depends only on a node and its
 * descendants, so that an expression still matches its copy in GROUP BY. Not thread-safe.
 */
public final class Translation {
  private final byte[] text;
  private final TreeEditor editor = new TreeEditor();
  private final Map<Node, Operand> operands = new IdentityHashMap<>();
  private final Consumer<String> warnings;
  private final List<String> arguments;

  Translation(String text, Consumer<String> warnings, List<String> arguments) {
    this.arguments = arguments;
    this.warnings = warnings;
    this.text = text.getBytes(StandardCharsets.UTF_8);
  }

  public static WeirException unsupported(String construct, String hint) {
    return new WeirException(
        ErrorCode.STATEMENT_NOT_SUPPORTED,
        construct + " is not supported in the PostgreSQL dialect",
        hint);
  }

  /** Reports a possible difference from PostgreSQL that the syntax alone cannot decide. */
  void warn(String message) {
    warnings.accept(message);
  }

  /** Returns whether a node names a parameter of the macro whose body is being rewritten. */
  boolean isArgument(Node node) {
    return arguments.stream().anyMatch(name -> name.equalsIgnoreCase(AliasScopes.findName(node)));
  }

  String text() {
    return new String(text, StandardCharsets.UTF_8);
  }

  TreeEditor editor() {
    return editor;
  }

  Operand get(Node node) {
    return Objects.requireNonNull(operands.get(node));
  }

  List<Operand> get(List<Expr> nodes) {
    return nodes.stream().map(this::get).toList();
  }

  Fragment rebuild(Node node) {
    return editor.rebuild(node);
  }

  void set(Node node, Operand operand) {
    // A subquery is too expensive to bind more than once.
    int repeats = node instanceof Expr.Subquery ? Operand.REPEATS_MAX : operand.repeats();
    for (Node child : node instanceof Expr ? node.children() : List.<Node>of()) {
      repeats = Math.max(repeats, get(child).repeats());
    }
    editor.set(node, operand.sql());
    operands.put(node, new Operand(editor.get(node), operand.kind(), operand.literal(), repeats));
  }

  /** Returns whether the user wrote a node. DuckDB's parser expands some syntax to other nodes. */
  static boolean isWritten(Node node) {
    return node.origin().start() >= 0;
  }

  /**
   * Returns whether the text at the position of a node starts with an ASCII prefix. The tree itself
   * does not distinguish {@code real} from {@code float}, or {@code ~} from a function.
   */
  boolean isWrittenAs(Node node, String prefix) {
    int start = node.origin().start();
    return start >= 0
        && start + prefix.length() <= text.length
        && new String(text, start, prefix.length(), StandardCharsets.ISO_8859_1).equals(prefix);
  }

  /** Returns the text of a node; empty if the user did not write it. */
  String written(Node node) {
    int start = node.origin().start();
    return start < 0
        ? ""
        : new String(
            text,
            start,
            Math.min(node.origin().end(), text.length) - start,
            StandardCharsets.UTF_8);
  }
}
