package dev.weir.engine.trino;

import io.trino.grammar.sql.SqlBaseParser.ExistsContext;
import io.trino.grammar.sql.SqlBaseParser.InSubqueryContext;
import io.trino.grammar.sql.SqlBaseParser.JoinRelationContext;
import io.trino.grammar.sql.SqlBaseParser.JoinTypeContext;
import io.trino.grammar.sql.SqlBaseParser.LogicalNotContext;
import io.trino.grammar.sql.SqlBaseParser.NamedQueryContext;
import io.trino.grammar.sql.SqlBaseParser.SetOperationContext;
import io.trino.grammar.sql.SqlBaseParser.SubqueryExpressionContext;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.antlr.v4.runtime.tree.ParseTree;

/**
 * Recognizes the places in Trino's parse tree where removing a table's rows need not remove the
 * rows that are joined with them. Errs on the side of too many. Pure functions.
 */
final class OptionalMatches {
  private OptionalMatches() {}

  /** Returns whether a table is in such a place, or in a WITH clause of a query that has one. */
  static boolean isOptional(ParseTree table) {
    for (ParseTree node = table; node.getParent() != null; node = node.getParent()) {
      if (isOptionalChild(node)
          || (node instanceof NamedQueryContext && hasOptional(node.getParent().getParent()))) {
        return true;
      }
    }
    return false;
  }

  static boolean isInCte(ParseTree table) {
    return Stream.iterate(table, Objects::nonNull, ParseTree::getParent)
        .anyMatch(NamedQueryContext.class::isInstance);
  }

  private static boolean hasOptional(ParseTree query) {
    Deque<ParseTree> pending = new ArrayDeque<>(List.of(query));
    while (!pending.isEmpty()) {
      ParseTree node = pending.pop();
      for (int i = 0; i < node.getChildCount(); i++) {
        if (isOptionalChild(node.getChild(i))) {
          return true;
        }
        pending.push(node.getChild(i));
      }
    }
    return false;
  }

  private static boolean isOptionalChild(ParseTree child) {
    return switch (child.getParent()) {
      case JoinRelationContext join when join.joinType() != null -> {
        JoinTypeContext type = join.joinType();
        yield type.FULL() != null || (child == join.left ? type.RIGHT() : type.LEFT()) != null;
      }
      case SetOperationContext set -> set.EXCEPT() != null && child == set.right;
      case InSubqueryContext in -> in.NOT() != null || isNegated(in);
      case ExistsContext exists -> isNegated(exists);
      case SubqueryExpressionContext _ -> true;
      case null, default -> false;
    };
  }

  private static boolean isNegated(ParseTree test) {
    for (ParseTree node = test; node != null; node = node.getParent()) {
      if (node instanceof LogicalNotContext) {
        return true;
      }
    }
    return false;
  }
}
