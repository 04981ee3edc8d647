package dev.weir.engine.analyzer.filter;

import dev.weir.engine.analyzer.filter.JoinColumns.Link;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Operator;
import dev.weir.engine.analyzer.syntax.Query;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An outer join, seen from a null-supplying side. Infers what that side is to the other. */
final class OuterJoin {
  /** The relationship of the null-supplying side to the preserved side. */
  enum Purpose {
    /** It describes the preserved rows. */
    DIMENSION,
    /** It has several rows, or a summary, for each preserved row. */
    FACTS,
    /** The query selects the preserved rows without a match. */
    EXCLUSION,
    UNKNOWN
  }

  private final Expansion in;
  private final Query.Select select;
  private final List<FromItem> all;
  private final List<FromItem> side;
  private final List<Link> links;

  OuterJoin(Expansion in, FromItem.Join join, FromItem nullSupplying) {
    Node outer = join;
    while (!(outer instanceof Query.Select)) {
      outer = outer.parent();
    }
    this.in = in;
    this.select = (Query.Select) outer;
    this.all = select.from().leaves();
    this.side = nullSupplying.leaves();
    this.links = JoinColumns.links(in, join);
  }

  /** Returns whether rows of the other side appear with NULL in place of this child of a join. */
  static boolean suppliesNulls(FromItem.Join join, Node child) {
    return switch (join.type()) {
      case LEFT -> child == join.right();
      case RIGHT -> child == join.left();
      case FULL -> child == join.left() || child == join.right();
      case INNER, SEMI, ANTI, OTHER -> false;
    };
  }

  /**
   * Infers the purpose from primary keys, and otherwise from the side that the SELECT measures.
   * Table sizes are no evidence, because a result must not change when a table grows.
   *
   * @param summarized whether the filtered table is aggregated within the side
   */
  Purpose purpose(boolean summarized) {
    if (selectsUnmatched()) {
      return Purpose.EXCLUSION;
    }
    boolean sideMeasured = summarized;
    boolean otherMeasured = false;
    for (Expr.Call call : Aggregates.measures(select)) {
      List<Expr.Column> read = Expr.findOwn(call, Expr.Column.class);
      boolean own = !read.isEmpty() && read.stream().allMatch(this::isOwn);
      sideMeasured |= own;
      otherMeasured |= !own;
    }
    boolean otherKeyed = all.stream().anyMatch(item -> !isOwn(item) && isJoinedByKey(item));
    if (side.stream().anyMatch(this::isJoinedByKey) && !(otherKeyed && sideMeasured)) {
      return Purpose.DIMENSION;
    } else if (otherKeyed || summarized || (sideMeasured && !otherMeasured)) {
      return Purpose.FACTS;
    }
    return otherMeasured && !sideMeasured ? Purpose.DIMENSION : Purpose.UNKNOWN;
  }

  /** Detects a WHERE clause that requires a NULL from the side, or tests its key for NULL. */
  private boolean selectsUnmatched() {
    List<Expr> required = Expr.conjuncts(select.where());
    for (Expr.Operation test : Expr.findOwn(select.where(), Expr.Operation.class)) {
      if (test.operator() == Operator.IS_NULL
          && test.operands().getFirst() instanceof Expr.Column column
          && isOwn(column)
          && (required.stream().anyMatch(conjunct -> conjunct == test)
              || JoinColumns.containsName(
                  joinedColumns(in.scopes().findOwner(all, column.path())),
                  JoinColumns.name(column)))) {
        return true;
      }
    }
    return false;
  }

  private boolean isJoinedByKey(FromItem item) {
    return JoinColumns.isKey(in, item, joinedColumns(item));
  }

  private List<String> joinedColumns(FromItem item) {
    return links.stream().filter(link -> link.item() == item).map(Link::column).toList();
  }

  private boolean isOwn(Expr.Column column) {
    return isOwn(in.scopes().findOwner(all, column.path()));
  }

  private boolean isOwn(@Nullable FromItem item) {
    return side.stream().anyMatch(each -> each == item);
  }
}
