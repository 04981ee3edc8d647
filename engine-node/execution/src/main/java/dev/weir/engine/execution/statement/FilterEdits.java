package dev.weir.engine.execution.statement;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.filter.TableFilter;
import dev.weir.engine.analyzer.filter.Expansion;
import dev.weir.engine.analyzer.filter.Expansion.Reference;
import dev.weir.engine.analyzer.filter.FilterPlan;
import dev.weir.engine.analyzer.filter.FilterPlan.Selection;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.parse.TableReference;
import dev.weir.engine.analyzer.resolve.RelationKey;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedView;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Query;
import dev.weir.sql.EditedText;
import dev.weir.sql.EditedText.Edit;
import dev.weir.sql.SqlText;
import dev.weir.sql.TokenSpan;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the text edits that apply a {@link FilterPlan} to a statement. No edit adds a column, so
 * stars, USING and set operations are unaffected.
 *
 * <ul>
 *   <li>A reference with its own filters reads a variant of its table, view or common table
 *       expression (CTE).
 *   <li>An outer join becomes inner on a side whose filter rejects NULL.
 *   <li>If the filter matches NULL, a semi-join follows, which drops the rows that have a match
 *       only without the filter.
 * </ul>
 *
 * <p>Use one instance per statement.
 */
final class FilterEdits {
  /** The copies of a join's side multiply when restricted joins are nested. */
  private static final int COPIED_CHARS_MAX = 4_000_000;

  private final FilterPlan plan;
  private final Views views;
  private final Map<ParsedStatement, ClauseTokens> tokens = new IdentityHashMap<>();
  private long copiedChars;

  /** The views through which a statement reads its relations. */
  interface Views {
    /**
     * Returns the edits that make a reference read a view.
     *
     * @param owner the view whose text has the reference; null for the statement
     * @param variant the result of {@link #variant}; null for the relation's own view
     */
    List<Edit> read(
        ParsedStatement statement,
        @Nullable ResolvedView owner,
        TableReference reference,
        @Nullable String variant);

    /**
     * Defines a further view of a relation, and returns its name.
     *
     * @param query replaces the query of a view; null to retain it
     */
    String variant(RelationKey key, @Nullable String query, List<TableFilter> filters);
  }

  /**
   * The surroundings of a node.
   *
   * @param omitted the filters that do not apply within it
   * @param variants the bodies of the variants of each visible CTE
   */
  private record Scope(List<Selection> omitted, Map<Query.Cte, List<String>> variants) {
    List<Selection> applying(List<Selection> selections) {
      return selections.stream().filter(each -> !omitted.contains(each)).toList();
    }

    Scope without(List<Selection> more) {
      return new Scope(Stream.concat(omitted.stream(), more.stream()).toList(), variants);
    }
  }

  /**
   * The edits within a node.
   *
   * @param filtered whether any of them is due to a filter
   */
  private record Edits(List<Edit> all, boolean filtered) {}

  FilterEdits(FilterPlan plan, Views views) {
    this.plan = plan;
    this.views = views;
  }

  /** Returns the edits of the statement's text, including those of {@link Views#read}. */
  List<Edit> of(Expansion root) {
    return edits(root, root.query(), new Scope(List.of(), Map.of())).all();
  }

  private Edits edits(Expansion in, Node root, Scope outer) {
    List<Node> nodes = Expansion.listOwn(root, Node.class);
    Scope scope = new Scope(outer.omitted(), new IdentityHashMap<>(outer.variants()));
    List<Query.Cte> ctes = Expansion.listOwn(root, Query.Cte.class);
    ctes.forEach(cte -> scope.variants().put(cte, new ArrayList<>()));
    List<Edit> edits = new ArrayList<>();
    Map<Node, String> variants = new IdentityHashMap<>();
    for (Node node : nodes) {
      Reference reference = in.reference(node);
      if (node instanceof FromItem.Join join) {
        edits.addAll(restrict(in, join, scope));
      } else if (reference != null && reference.key() == null) {
        edits.addAll(readCte(in, reference, scope));
      } else if (reference != null) {
        String variant = variant(reference, scope);
        if (variant != null) {
          variants.put(node, variant);
        }
      }
    }
    for (Query.Cte cte : ctes) {
      edits.addAll(define(in, cte, scope.variants().get(cte)));
    }
    boolean filtered = !edits.isEmpty() || !variants.isEmpty();
    for (Node table : root.findAll(Node.class)) {
      TableReference reference = in.statement().tables().get(table);
      if (reference != null) {
        edits.addAll(views.read(in.statement(), in.view(), reference, variants.get(table)));
      }
    }
    edits.addAll(withoutNamespaces(in, nodes));
    return new Edits(edits, filtered);
  }

  private @Nullable String variant(Reference reference, Scope scope) {
    List<TableFilter> filters =
        scope.applying(plan.at(reference)).stream()
            .flatMap(selection -> selection.filters().stream())
            .toList();
    Expansion view = reference.target();
    Edits inner = view == null ? null : edits(view, view.query(), scope);
    String query =
        inner == null || !inner.filtered()
            ? null
            : counted(EditedText.of(view.statement().text().text(), inner.all()).text());
    return query == null && filters.isEmpty()
        ? null
        : views.variant(reference.key(), query, filters);
  }

  /** A variant is in another schema, so {@code namespace.table.column} would not find it. */
  private List<Edit> withoutNamespaces(Expansion in, List<Node> nodes) {
    List<Edit> edits = new ArrayList<>();
    for (Node node : nodes) {
      if (node instanceof Expr.Column column && column.path().size() > 2) {
        Optional<Edit> nested = QualifiedColumns.findEdit(in.statement(), column);
        if (nested.isPresent()) {
          edits.add(nested.get());
          continue;
        }
        int table = column.path().size() - 2;
        String name = column.path().get(table - 1) + "." + column.path().get(table);
        if (Expansion.listOwn(in.query(), FromItem.Table.class).stream()
            .map(in::reference)
            .filter(
                each -> each.key() != null && (each.target() != null || !plan.at(each).isEmpty()))
            .anyMatch(each -> each.key().name().toString().equalsIgnoreCase(name))) {
          TokenSpan path = tokens(in).of(column);
          edits.add(new Edit(path.getFirst().start(), path.get(2 * table).start(), ""));
        }
      }
    }
    return edits;
  }

  private List<Edit> readCte(Expansion in, Reference reference, Scope scope) {
    Expansion target = reference.target();
    Edits inner = target == null ? null : edits(target, target.query(), scope);
    if (inner == null || !inner.filtered()) {
      return List.of();
    }
    Query.Cte cte = reference.node().findCte();
    String body = copy(tokens(in).definition(cte).body(), inner.all());
    List<String> bodies = scope.variants().get(cte);
    if (!bodies.contains(body)) {
      bodies.add(body);
    }
    TokenSpan written = tokens(in).of(reference.node());
    String alias = reference.node().alias().isEmpty() ? " AS " + SqlText.name(cte.name()) : "";
    return List.of(
        new Edit(
            written.get(written.is(1, ":") ? 2 : 0),
            variantName(cte, bodies.indexOf(body)) + alias));
  }

  /**
   * Defines the variants of a CTE before the CTE itself, where the same names are visible. Each
   * contains a CTE of the original name, to which a recursive body refers.
   */
  private List<Edit> define(Expansion in, Query.Cte cte, List<String> bodies) {
    if (bodies.isEmpty()) {
      return List.of();
    }
    TokenSpan header = tokens(in).definition(cte).header();
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < bodies.size(); i++) {
      text.append(
          "%s AS (WITH %s%s (%s) SELECT * FROM %s), "
              .formatted(
                  variantName(cte, i),
                  cte.query() instanceof Query.Recursive ? "RECURSIVE " : "",
                  header.text(),
                  bodies.get(i),
                  SqlText.name(cte.name())));
    }
    int start = header.getFirst().start();
    return List.of(new Edit(start, start, text.toString()));
  }

  private static String variantName(Query.Cte cte, int index) {
    return SqlText.name(cte.name() + "@filtered" + index);
  }

  private List<Edit> restrict(Expansion in, FromItem.Join join, Scope scope) {
    List<Edit> edits = new ArrayList<>();
    List<FromItem> required = new ArrayList<>();
    for (FromItem side : List.of(join.left(), join.right())) {
      List<Selection> selections = scope.applying(plan.at(in, side));
      if (!selections.stream().allMatch(Selection::matchesNull)) {
        required.add(side);
      } else if (!selections.isEmpty()) {
        int end = tokens(in).of(join).getLast().end();
        String semiJoin =
            " SEMI JOIN (SELECT true AS \"@retained\") ON \"@retained\" = (%s OR NOT %s) "
                .formatted(
                    hasMatch(in, join, side, scope),
                    hasMatch(in, join, side, scope.without(selections)));
        edits.add(new Edit(end, end, semiJoin));
      }
    }
    if (!required.isEmpty()) {
      String type =
          join.type() != FromItem.JoinType.FULL || required.size() == 2
              ? "INNER"
              : required.getFirst() == join.left() ? "LEFT" : "RIGHT";
      TokenSpan keywords = tokens(in).keywords(join);
      int first = keywords.is(0, "NATURAL") ? 1 : 0;
      edits.add(new Edit(keywords.get(first).start(), keywords.getLast().end(), type));
    }
    return edits;
  }

  /**
   * Returns the condition that a row of a join has a match in a copy of one side. With EXISTS in
   * its place, DuckDB's optimizer fails on some queries with GROUPING SETS.
   */
  private String hasMatch(Expansion in, FromItem.Join join, FromItem side, Scope scope) {
    String from = copy(tokens(in).side(join, side), edits(in, side, scope).all());
    if (join.condition() != null) {
      String condition = copy(tokens(in).condition(join), edits(in, join.condition(), scope).all());
      return "(SELECT count(*) > 0 FROM %s WHERE %s)".formatted(from, condition);
    }
    // The side's columns are renamed, so that their names refer to the merged columns.
    List<String> names = plan.mergedColumns(in, join).stream().map(SqlText::name).toList();
    return "(SELECT count(*) > 0 FROM (SELECT %s FROM %s) WHERE %s)"
        .formatted(
            eachKey(names, "%s AS \"@key%d\"", ", "),
            from,
            eachKey(names, "%s = \"@key%d\"", " AND "));
  }

  private static String eachKey(List<String> names, String format, String separator) {
    return IntStream.range(0, names.size())
        .mapToObj(i -> format.formatted(names.get(i), i))
        .collect(Collectors.joining(separator));
  }

  /** Returns the text of some tokens with the edits within them. */
  private String copy(TokenSpan span, List<Edit> edits) {
    int start = span.getFirst().start();
    List<Edit> shifted = new ArrayList<>();
    edits.forEach(
        edit ->
            shifted.add(new Edit(edit.start() - start, edit.end() - start, edit.replacement())));
    return counted(EditedText.of(span.text(), shifted).text());
  }

  private String counted(String copy) {
    copiedChars += copy.length();
    if (copiedChars > COPIED_CHARS_MAX) {
      throw new WeirException(
          ErrorCode.STATEMENT_TOO_LARGE,
          "the query has too many nested outer joins for the dashboard's filters",
          "Select the values to include instead of excluding some, or use fewer outer joins.");
    }
    return copy;
  }

  private ClauseTokens tokens(Expansion in) {
    return tokens.computeIfAbsent(in.statement(), each -> new ClauseTokens(each.text().text()));
  }
}
