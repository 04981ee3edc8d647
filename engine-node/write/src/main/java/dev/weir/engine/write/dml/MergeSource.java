package dev.weir.engine.write.dml;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.command.DataCommand;
import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.engine.analyzer.parse.FunctionPolicy;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Query;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.sql.SqlText;
import dev.weir.sql.TokenSpan;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The source of a MERGE. The MERGE's query joins it once for each kind of WHEN clause, so it is
 * materialized where possible: all joins then see the same rows. Immutable.
 *
 * @param text the source as written
 * @param alias the name that qualifies the source's columns; null for a join, which has several
 * @param materialized false if the statement refers to names that materializing would hide
 * @param bareParameters the {@link BareParameters} of a subquery or a VALUES list
 */
record MergeSource(
    SqlSlice text,
    @Nullable String alias,
    boolean materialized,
    Map<Integer, Integer> bareParameters) {
  private static final String NAME = "weir_source";

  /** DuckDB's name for a subquery without an alias. */
  private static final String UNNAMED = "unnamed_subquery";

  /**
   * @throws WeirException STATEMENT_NOT_SUPPORTED for a join that may return other rows each time
   */
  static MergeSource of(DataCommand.Merge merge, SessionOpener sessions, QueryContext context) {
    SqlSlice text = merge.source();
    ComposedSql sql = new ComposedSql().add("SELECT * FROM ").add(text);
    // The command parser ends the source before a set operator.
    Query.Select query = (Query.Select) sql.parse(sessions);
    FromItem item = query.from();
    if (item instanceof FromItem.Join join) {
      if (join.pairing() == FromItem.Pairing.CROSS
          && text.outerTokens().stream().anyMatch(token -> token.isSymbol(','))) {
        // A comma list is invalid in parentheses, so it is materialized. It takes the name of its
        // first named item, because DuckDB renames the later one of two equally named columns.
        while (item instanceof FromItem.Join list) {
          item = list.left();
        }
        if (!nameOf(item).equals(nameOf(join))) {
          ComposedSql all = new ComposedSql().add(merge.with()).add("SELECT * FROM ").add(text);
          Set<String> seen = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
          if (!ResultNames.of(all, sessions, context).stream().allMatch(seen::add)) {
            throw needsSubquery(text, "cannot repeat a column name after an item without an alias");
          }
        }
        return new MergeSource(text, nameOf(join), true, Map.of());
      }
      requireRepeatable(query, text);
      return new MergeSource(text, null, false, Map.of());
    }
    String name = nameOf(item);
    if (item instanceof FromItem.Subquery subquery) {
      return new MergeSource(text, name, true, BareParameters.of(subquery.query(), sql));
    }
    boolean plain =
        item instanceof FromItem.Table table
            && table.alias().isEmpty()
            && table.at() == null
            && !table.isSampled()
            && !query.isSampled();
    boolean namesake = merge.alias() == null && merge.table().name().equalsIgnoreCase(name);
    return new MergeSource(text, name, !plain || !(namesake || isQualified(name, text)), Map.of());
  }

  private static String nameOf(FromItem source) {
    if (source instanceof FromItem.Join list) {
      String first = nameOf(list.left());
      return first.equals(UNNAMED) && list.pairing() == FromItem.Pairing.CROSS
          ? nameOf(list.right())
          : first;
    }
    FromItem item = source;
    while (item.label().isEmpty() && item instanceof FromItem.Pivot pivot) {
      item = pivot.source();
    }
    if (!item.label().isEmpty()) {
      return item.label();
    }
    return item instanceof FromItem.TableFunction function ? function.call().name() : UNNAMED;
  }

  private static void requireRepeatable(Query query, SqlSlice text) {
    for (Node node : query.findAll(Node.class)) {
      if (node.isSampled()) {
        throw needsSubquery(text, "cannot use a sample");
      }
      if (node instanceof Expr.Call call && FunctionPolicy.standard().isVolatile(call.name())) {
        throw needsSubquery(text, "cannot use " + call.name());
      }
    }
  }

  private static WeirException needsSubquery(SqlSlice text, String reason) {
    return text.statement()
        .error(
            ErrorCode.STATEMENT_NOT_SUPPORTED,
            text.offset(),
            text.text().length(),
            "a MERGE whose source is a join " + reason,
            "Put the join in a subquery: USING (SELECT … FROM a JOIN b ON …) AS s.");
  }

  /** Returns whether the statement has a column such as {@code namespace.name.column}. */
  private static boolean isQualified(String name, SqlSlice text) {
    TokenSpan tokens = TokenSpan.of(text.statement().sql());
    return IntStream.range(1, tokens.size() - 1)
        .anyMatch(
            i -> tokens.is(i - 1, ".") && tokens.is(i + 1, ".") && tokens.get(i).isNamed(name));
  }

  /** Starts a query with the statement's WITH clause and the definition of the source. */
  ComposedSql begin(DataCommand.@Nullable With with) {
    ComposedSql query = new ComposedSql().add(with);
    if (materialized) {
      query.add((with == null ? "WITH " : ", ") + NAME + " AS MATERIALIZED (SELECT * FROM ");
      query.add(text).add("\n) ");
    }
    return query;
  }

  /** Appends the source as an item of a FROM clause. */
  ComposedSql addTo(ComposedSql query) {
    if (alias == null) {
      return query.add("(").add(text).add("\n)");
    }
    return materialized ? query.add(NAME + " AS " + SqlText.name(alias)) : query.add(text);
  }

  /** Returns the names of the source's columns, in order. */
  List<String> columns(
      DataCommand.@Nullable With with, SessionOpener sessions, QueryContext context) {
    if (alias == null) {
      throw needsSubquery(text, "must list the values of each INSERT and UPDATE");
    }
    return ResultNames.of(addTo(begin(with).add("SELECT * FROM ")), sessions, context);
  }

  /** Returns the SQL for one of the {@link #columns}. */
  String column(String name) {
    String qualifier = materialized ? SqlText.name(Objects.requireNonNull(alias)) : text.text();
    return qualifier + "." + SqlText.name(name);
  }
}
