package dev.weir.engine.analyzer.syntax;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A node of a syntax tree. Its record has the properties that Weir interprets, whereas {@link
 * #children} is derived from the JSON itself, so a traversal also covers unknown fields and kinds.
 * Immutable. A node equals only itself; use identity maps, because its hash code is recursive.
 */
public sealed interface Node permits Query, Query.Cte, Query.Modifier, FromItem, Expr {
  Origin origin();

  default @Nullable Node parent() {
    return origin().parent;
  }

  default List<Node> children() {
    return origin().children;
  }

  /** Returns the alias of an expression or FROM item; empty if there is none. */
  default String alias() {
    return origin().json.path("alias").asText();
  }

  /** Returns whether a query or FROM item has a SAMPLE clause. */
  default boolean isSampled() {
    return origin().json.hasNonNull("sample");
  }

  /**
   * Visits this node and its descendants in preorder. Iterative, because trees can be very deep.
   *
   * @param visitor returns whether to visit the node's children
   */
  default void walk(Predicate<Node> visitor) {
    Deque<Node> pending = new ArrayDeque<>(List.of(this));
    while (!pending.isEmpty()) {
      Node node = pending.pop();
      if (visitor.test(node)) {
        node.children().reversed().forEach(pending::push);
      }
    }
  }

  /** Returns the nodes of a type among this node and its descendants, in preorder. */
  default <T extends Node> List<T> findAll(Class<T> type) {
    List<T> found = new ArrayList<>();
    walk(node -> !type.isInstance(node) || found.add(type.cast(node)));
    return found;
  }
}
