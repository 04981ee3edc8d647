package dev.weir.engine.analyzer.rollup;

import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedView;
import dev.weir.engine.analyzer.scope.Scope;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Fragment;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Operator;
import dev.weir.engine.analyzer.syntax.Query;
import dev.weir.engine.analyzer.syntax.SqlPrinter;
import dev.weir.engine.analyzer.syntax.TreeEditor;
import dev.weir.sql.SqlText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Prints a statement over rollups. DuckDB prints it with placeholders for the replaced nodes, so
 * its output can be cached for all filter values and rollups. Use an instance once.
 */
final class StatementRewriter {
  /** Random, because escape sequences let a literal contain any fixed string unnoticed. */
  private static final String SLOT =
      RollupShape.PREFIX + UUID.randomUUID().toString().replace("-", "");

  private final ScopeReader scopes;
  private final @Nullable ResolvedView view;
  private final Map<RollupMatch, RollupPlan.Stored> rollups;
  private final SqlPrinter printer;
  private final TreeEditor editor = new TreeEditor();
  private final Map<Node, String> replacements = new IdentityHashMap<>();
  private final Map<Node, SelectAnalysis> selects = new IdentityHashMap<>();
  private final Map<Node, String> conditions = new IdentityHashMap<>();
  private final Set<Node> usedCtes = Collections.newSetFromMap(new IdentityHashMap<>());
  private final List<String> slots = new ArrayList<>();
  private boolean readsTables;

  /** Creates the rewriter for the query of a view, or for the statement if the view is null. */
  StatementRewriter(
      ScopeReader scopes,
      SqlPrinter printer,
      @Nullable ResolvedView view,
      Map<RollupMatch, RollupPlan.Stored> rollups) {
    this.scopes = scopes;
    this.view = view;
    this.rollups = rollups;
    this.printer = printer;
  }

  RollupPlan.Rewritten rewrite() {
    for (Map.Entry<RollupMatch, RollupPlan.Stored> entry : rollups.entrySet()) {
      RollupMatch match = entry.getKey();
      if (!Objects.equals(match.analysis.view, view)) {
        continue;
      }
      RollupPlan.Stored rollup = entry.getValue();
      Refusal.unless(match.isServedBy(rollup.shape()), "the rollup does not serve the aggregate");
      StoredColumns stored = match.columnsOf(rollup.shape());
      SelectAnalysis analysis = match.analysis;
      analysis.replacements.forEach((node, writer) -> replacements.put(node, writer.apply(stored)));
      replacements.put(analysis.replacedItem(), match.writeFrom(stored, rollup.relation()));
      selects.put(analysis.select, analysis);
      conditions.put(analysis.select, match.writeWhere(stored));
    }
    Query root = scopes.textOf(view).root();
    edit(root);
    // In the statement, a view's table names would have another namespace and other privileges.
    Refusal.unless(view == null || !readsTables, "a view also reads tables outside its aggregates");
    return new RollupPlan.Rewritten(
        fill(printer.printWithoutPositions(editor.get(root))), readsTables);
  }

  /** Sets the replacement of a node, and returns whether it has a placeholder. */
  private boolean edit(Node node) {
    Refusal.unless(!scopes.filters().restricts(node), "a dashboard filter changes a join");
    String replacement = replacements.get(node);
    if (replacement == null && view == null && node instanceof FromItem.Table name) {
      replacement = rewriteView(name);
    }
    if (replacement != null) {
      if (node instanceof FromItem) {
        editor.setUnaliased(node, Fragment.table(slot(replacement)));
      } else {
        editor.set(node, Fragment.column(List.of(slot(replacement))));
      }
      return true;
    } else if (node instanceof Query query) {
      return editQuery(query);
    } else if (node instanceof FromItem.Table table) {
      Query.Cte cte = table.findCte();
      if (cte == null) {
        readsTables = true;
      } else {
        usedCtes.add(cte);
      }
    }
    boolean changed = false;
    for (Node child : node.children()) {
      changed |= edit(child);
    }
    if (changed) {
      editor.set(node, editor.rebuild(node));
    } else {
      editor.retain(node);
    }
    return changed;
  }

  /** Returns a subquery in place of a view whose aggregates have rollups; otherwise null. */
  private @Nullable String rewriteView(FromItem.Table name) {
    if (!(scopes.findRelation(name) instanceof ResolvedView named)
        || rollups.keySet().stream().noneMatch(match -> named.equals(match.analysis.view))) {
      return null;
    }
    Refusal.unless(!name.isSampled(), "the statement reads a sample of a view");
    List<String> columns = new ArrayList<>(name.columnAliases());
    named.columns().stream().skip(columns.size()).forEach(columns::add);
    String query = new StatementRewriter(scopes, printer, named, rollups).rewrite().sql();
    return "("
        + query
        + ") AS "
        + SqlText.name(name.label())
        + (columns.isEmpty() ? "" : "(" + SqlText.names(columns) + ")");
  }

  private boolean editQuery(Query query) {
    SelectAnalysis analysis = selects.get(query);
    int slotsBefore = slots.size();
    for (Node child : query.children()) {
      if (child instanceof Query.Cte || (analysis != null && child == analysis.select.where())) {
        editor.retain(child);
      } else if (edit(child) && query instanceof Query.Select select) {
        retainName(select, child, analysis);
      }
    }
    List<Fragment> where = new ArrayList<>();
    if (analysis != null) {
      where.add(Fragment.column(List.of(slot(conditions.get(query)))));
      for (Expr conjunct : analysis.retained) {
        edit(conjunct);
        where.add(editor.get(conjunct));
      }
    }
    // Only later definitions can use a definition. The inlined ones are dropped.
    List<Fragment> ctes = new ArrayList<>();
    for (Query.Cte cte : query.ctes().reversed()) {
      if (usedCtes.contains(cte)) {
        edit(cte);
        ctes.addFirst(editor.get(cte));
      }
    }
    Fragment rebuilt = editor.rebuild(query).withCtes(ctes);
    editor.set(
        query,
        where.isEmpty() ? rebuilt : rebuilt.withWhere(Fragment.operation(Operator.AND, where)));
    return slots.size() > slotsBefore;
  }

  /** DuckDB names a select item without an alias after its column, or else after its SQL. */
  private void retainName(Query.Select select, Node child, @Nullable SelectAnalysis analysis) {
    for (Expr item : select.items()) {
      if (item == child && item.alias().isEmpty() && !(item instanceof Expr.Star)) {
        Scope.Column<?> field =
            analysis != null && item instanceof Expr.Column column
                ? analysis.scope.find(column.path())
                : null;
        editor.set(
            item,
            editor.get(item).withAlias(field == null ? printer.printName(item) : field.name()));
      }
    }
  }

  private String slot(String sql) {
    slots.add(sql);
    return SLOT + (slots.size() - 1) + "_";
  }

  private String fill(String template) {
    StringBuilder sql = new StringBuilder();
    int copied = 0;
    for (int at = template.indexOf(SLOT); at >= 0; at = template.indexOf(SLOT, copied)) {
      int end = template.indexOf('_', at + SLOT.length());
      sql.append(template, copied, at);
      sql.append(slots.get(Integer.parseInt(template, at + SLOT.length(), end, 10)));
      copied = end + 1;
    }
    return sql.append(template, copied, template.length()).toString();
  }
}
