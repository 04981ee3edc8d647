package dev.weir.engine.analyzer.scope;

import dev.weir.engine.analyzer.resolve.ResolvedRelation;
import dev.weir.engine.analyzer.syntax.Expr;
import java.util.List;

/** The origin of a column's values. Use identity maps, because its hash code is recursive. */
public sealed interface Source {
  /** A column of a table or view. */
  record Stored(ResolvedRelation relation, String column) implements Source {}

  /** A select item, a value of a VALUES list, or the call of a table function. */
  record Computed(Expr expression) implements Source {}

  /** The branches of a UNION, VALUES list or FULL JOIN, or the columns of a whole row. */
  record Combined(List<Source> parts) implements Source {}

  /** A nested field, as in {@code column.field}. */
  record Field(Source parent, List<String> path) implements Source {}

  /** A source that the syntax and the catalog do not determine. */
  record Unknown() implements Source {}
}
