package dev.weir.engine.dialect.query;

import dev.weir.engine.analyzer.parse.Dialect;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Fragment;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Query;
import dev.weir.engine.dialect.query.Operand.Kind;
import dev.weir.sql.TokenSpan;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Rewrites the items of a FROM clause. */
final class FromRules {
  /** The functions whose only column has no name of its own, and takes that of the alias. */
  private static final Set<String> NAMED_BY_ALIAS =
      Set.of(
          "generate_series",
          "json_object_keys",
          "jsonb_object_keys",
          "regexp_matches",
          "regexp_split_to_table",
          "string_to_table",
          "unnest");

  private final Translation translation;

  /** The first name of each WITH RECURSIVE, because the tree omits the keyword. */
  private final Set<String> recursiveClauses = new HashSet<>();

  FromRules(Translation translation) {
    this.translation = translation;
    String text = translation.text();
    TokenSpan tokens = TokenSpan.of(Dialect.mentions(text, "recursive") ? text : "");
    for (int i = 0; i < tokens.size(); i++) {
      if (tokens.is(i, "WITH", "RECURSIVE")) {
        recursiveClauses.add(tokens.at(i + 2).text().replace("\"", ""));
      }
    }
  }

  Fragment rewrite(FromItem item, Fragment rebuilt) {
    if (item instanceof FromItem.TableFunction function && CallRules.isBuiltIn(function.call())) {
      return function(function);
    }
    Query.Cte cte = item instanceof FromItem.Table table ? table.findCte() : null;
    if (cte != null
        && item instanceof FromItem.Table table
        && !cte.name().equals(table.path().getLast())) {
      throw Translation.unsupported(
          "a table whose name differs only in case from the WITH query " + cte.name(),
          "Spell both names alike, or rename the WITH query.");
    }
    if (!recursiveClauses.isEmpty()
        && item instanceof FromItem.Table table
        && table.path().size() == 1) {
      requireNoLaterCte(table);
    }
    if (item.isSampled()) {
      throw Translation.unsupported("TABLESAMPLE", "Filter with random() < 0.1 instead.");
    }
    return rebuilt;
  }

  /** In WITH RECURSIVE, PostgreSQL also sees the later queries, and DuckDB does not. */
  private void requireNoLaterCte(FromItem.Table table) {
    String name = table.path().getFirst();
    Query.Cte found = table.findCte();
    for (Node node = table;
        node != null && (found == null || node.parent() != found.parent());
        node = node.parent()) {
      if (node instanceof Query.Cte own
          && own.parent() instanceof Query query
          && recursiveClauses.contains(query.ctes().getFirst().name())
          && query.ctes().stream().anyMatch(cte -> cte != own && cte.name().equals(name))) {
        throw Translation.unsupported(
            "a reference to the later query " + name + " of WITH RECURSIVE",
            "Define the query before its first use.");
      }
    }
  }

  private Fragment function(FromItem.TableFunction function) {
    Expr.Call call = function.call();
    Fragment original = translation.get(call).sql();
    Fragment rewritten =
        ArrayRules.isSeries(call) ? series(function) : CallRules.rename(call, original);
    if (call.name().equals("unnest") && call.arguments().size() == 1) {
      rewritten = ArrayRules.unnest(translation.get(call.arguments().getFirst()));
    }
    translation.set(call, Operand.of(rewritten));
    Fragment item = translation.rebuild(function);
    String alias = function.alias().isEmpty() ? call.name() : function.alias();
    if (NAMED_BY_ALIAS.contains(call.name()) && function.columnAliases().isEmpty()) {
      return item.withAlias(alias).withColumnAliases(List.of(alias));
    }
    return rewritten == original ? item : item.withAlias(alias);
  }

  /** A series of integers is streamed, if its bounds need no row of another table. */
  private Fragment series(FromItem.TableFunction function) {
    List<Operand> arguments =
        ArrayRules.seriesArguments(translation.get(function.call().arguments()));
    boolean streamed =
        !function.withOrdinality()
            && arguments.stream()
                .allMatch(argument -> argument.kind() == Kind.INTEGER && argument.repeats() == 0)
            && function.call().arguments().stream().allMatch(FromRules::isConstant);
    return streamed
        ? Fragment.call("pg_op_integer_series", Operand.sql(arguments))
        : Fragment.call("unnest", Fragment.call("pg_op_series", Operand.sql(arguments)));
  }

  private static boolean isConstant(Expr argument) {
    return switch (argument) {
      case Expr.Literal _, Expr.Parameter _ -> true;
      case Expr.Cast cast ->
          cast.operand() instanceof Expr.Literal || cast.operand() instanceof Expr.Parameter;
      default -> false;
    };
  }
}
