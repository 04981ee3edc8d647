package dev.weir.engine.dialect.query;

import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Fragment;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Query;
import dev.weir.engine.dialect.literal.DateTimeLiteral;
import dev.weir.engine.dialect.query.Operand.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Gives the columns of UNION, INTERSECT, EXCEPT and VALUES PostgreSQL's common types. */
final class SetOperationRules {
  private final Translation translation;
  private final ColumnNames names;
  private final CaseConflicts conflicts;
  private final ColumnLiterals literals;
  private final AliasScopes scopes;

  /** A converted star prunes no files, so stars are converted only if this shows the need. */
  private final boolean castsToWideDecimal;

  private final boolean combinesStars;

  SetOperationRules(
      Translation translation, CaseConflicts conflicts, AliasScopes scopes, Query root) {
    this.scopes = scopes;
    this.translation = translation;
    this.names = new ColumnNames(translation);
    this.conflicts = conflicts;
    this.literals = new ColumnLiterals(translation);
    this.castsToWideDecimal =
        root.findAll(Expr.TypeName.class).stream().anyMatch(SetOperationRules::isWide);
    this.combinesStars =
        root.findAll(Expr.Star.class).stream()
            .anyMatch(
                star ->
                    Translation.isWritten(star)
                        && star.parent() instanceof Query.Select select
                        && select.parent() instanceof Query.SetOperation);
  }

  /** Converts the operands, which are already rewritten. */
  Fragment rewrite(Query.SetOperation operation) {
    if (operation.parent() instanceof Query.SetOperation || operation.byName()) {
      return translation.rebuild(operation);
    }
    List<Query.Select> selects = SelectRules.operands(operation);
    Map<Integer, Optional<Operand>> types = new HashMap<>();
    Map<Integer, Boolean> words = new HashMap<>();
    for (Query.Select select : selects) {
      if (!isListed(select)) {
        continue;
      }
      for (int i = 0; i < select.items().size(); i++) {
        Expr item = select.items().get(i);
        // DuckDB would convert the other operands to strings.
        if (isString(item)
            && item instanceof Expr.Literal literal
            && (literal.text().matches("[-+.]?\\d.*|-?infinity|NaN|t|true|f|false|\\{.*")
                || DateTimeLiteral.needsRewrite(literal.text())
                || words.computeIfAbsent(i, index -> literals.mayConvertWords(selects, index)))) {
          int column = i;
          findEarlierType(selects, select, column, literal)
              .or(() -> types.computeIfAbsent(column, index -> findType(selects, index)))
              .ifPresent(type -> convert(literal, type, operation.parent() == null));
        }
      }
      translation.set(select, Operand.of(scopes.complete(select, translation.rebuild(select))));
    }
    List<Node> nested = new ArrayList<>();
    operation.walk(node -> node instanceof Query.SetOperation && nested.add(node));
    nested.reversed().forEach(node -> translation.set(node, Operand.of(translation.rebuild(node))));
    return translation.get(operation).sql();
  }

  Fragment rewrite(FromItem.Values values) {
    int width = values.rows().stream().mapToInt(List::size).min().orElse(0);
    for (int i = 0; i < width; i++) {
      int index = i;
      readStrings(values.rows().stream().map(row -> row.get(index)).toList());
    }
    if (values.parent() instanceof Query.Select select && SelectRules.isAnchor(select)) {
      values.rows().stream()
          .flatMap(List::stream)
          .forEach(each -> translation.set(each, translation.get(each).unbounded()));
    }
    if (castsToWideDecimal && values.rows().size() > 1) {
      values.rows().stream()
          .flatMap(List::stream)
          .filter(each -> translation.get(each).kind() == Kind.NUMERIC)
          .forEach(each -> translation.set(each, translation.get(each).narrowed()));
    }
    return translation.rebuild(values);
  }

  /** DuckDB would round the {@code '2.25'} of {@code VALUES (1.5), ('2.25')} to one place. */
  private void readStrings(List<Expr> column) {
    List<Operand> typed =
        translation.get(column).stream().filter(each -> !each.kind().isUntyped()).toList();
    Kind kind = Arithmetic.common(typed);
    Operand sample = typed.stream().filter(each -> each.kind() == kind).findFirst().orElse(null);
    for (Expr each : column) {
      if (sample != null && isString(each)) {
        Operand value = translation.get(each);
        translation.set(
            each, kind == Kind.NUMERIC ? value.asNumber() : UntypedLiterals.read(value, sample));
      }
    }
    literals.convertRemaining(column);
    new LargeLiterals(translation).checkColumn(column);
  }

  /** Narrows the decimals of a star in an operand, as {@link Operand#narrowed} does. */
  void narrow(Expr.Star star) {
    if (castsToWideDecimal && star.isPlain()) {
      translation.set(
          star,
          Operand.of(Fragment.call("pg_op_narrow_once", translation.get(star).sql().asColumns())));
    }
  }

  /** Returns whether a computed column may be a wide decimal that a star passes to an operand. */
  boolean mayWidenStar(Query.Select select, Expr item) {
    return combinesStars
        && (select.parent() instanceof Query.Cte || select.parent() instanceof FromItem)
        && item.findAll(Expr.Call.class).stream().anyMatch(call -> call.name().matches("\\*|sum"));
  }

  private void convert(Expr.Literal literal, Operand type, boolean result) {
    Operand written = Operand.string(literal.text());
    Operand read = UntypedLiterals.read(written, type);
    Fragment value =
        read.kind() == Kind.STRING ? ColumnLiterals.convert(written, type) : read.sql();
    Operand checked = LargeLiterals.checkValue(List.of(literal), Operand.of(value));
    String name = names.of(literal);
    String alias = scopes.nameOf(literal, result ? name : conflicts.rename(name));
    translation.set(literal, Operand.of(checked.sql().withAlias(alias)));
  }

  /** A time of day would be lost if the first operand has a date and a later one a timestamp. */
  private Optional<Operand> findEarlierType(
      List<Query.Select> selects, Query.Select current, int index, Expr.Literal literal) {
    if (!literal.text().matches(".*\\d:\\d.*")) {
      return Optional.empty();
    }
    List<Operand> samples =
        selects.stream()
            .takeWhile(select -> select != current)
            .flatMap(select -> findType(List.of(select), index).stream())
            .toList();
    return samples.size() < 2 ? Optional.empty() : Optional.of(ColumnLiterals.combine(samples));
  }

  /** Returns an expression of a column's type, which DuckDB binds but does not evaluate. */
  private Optional<Operand> findType(List<Query.Select> selects, int index) {
    for (Query.Select select : selects) {
      Expr item =
          isListed(select) && index < select.items().size() ? select.items().get(index) : null;
      if (item != null && (isString(item) || translation.get(item).kind().isUntyped())) {
        continue;
      }
      if (item != null && translation.get(item).kind() == Kind.TEXT) {
        break;
      }
      Fragment sample =
          item == null || ArrayRules.isUnnest(item) || !(select.from() instanceof FromItem.Empty)
              ? translation.get(select).sql().selectColumn(index)
              : translation.get(item).sql();
      return Optional.of(Operand.of(Fragment.call("pg_op_null_like", sample)));
    }
    return Optional.empty();
  }

  private static boolean isListed(Query.Select select) {
    return select.items().stream().noneMatch(SelectRules::expands);
  }

  private static boolean isString(Expr item) {
    return item instanceof Expr.Literal literal && literal.kind() == Expr.LiteralKind.STRING;
  }

  private static boolean isWide(Expr.TypeName type) {
    return type.name().equals("DECIMAL")
        && Types.parameter(type, 0, 0) - Types.parameter(type, 1, 0)
            > Types.DIGITS_MAX - Types.UNBOUNDED_SCALE;
  }
}
