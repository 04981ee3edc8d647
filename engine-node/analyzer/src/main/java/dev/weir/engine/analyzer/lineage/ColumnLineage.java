package dev.weir.engine.analyzer.lineage;

import dev.weir.contracts.query.SourceColumn;
import dev.weir.engine.analyzer.scope.NameBinder;
import dev.weir.engine.analyzer.scope.ScopeResolver;
import dev.weir.engine.analyzer.scope.Source;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Query;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds the table and view columns from which each result column of a query is derived. Reports
 * lineage as unknown rather than guessing. Single-use.
 */
final class ColumnLineage {
  /** Bounds the recursion from a value to its inputs. Longer chains get no column lineage. */
  private static final int DEPTH_MAX = 300;

  /** Names that DuckDB treats as calls without parentheses, unless a column has the same name. */
  private static final Set<String> FUNCTIONS =
      Set.of("current_date", "current_time", "current_timestamp", "localtime", "localtimestamp");

  private final ScopeResolver scopes;
  private final NameBinder names;

  /** By {@link Source} or {@link Expr}. A value can be reached on exponentially many paths. */
  private final Map<Object, ValueLineage> known = new IdentityHashMap<>();

  private int depth;

  private ColumnLineage(ScopeResolver scopes) {
    this.scopes = scopes;
    this.names = new NameBinder(scopes);
  }

  /** Returns the sources of each result column, in order; null if any of them is uncertain. */
  static @Nullable List<Set<SourceColumn>> of(Query query, ScopeResolver scopes) {
    try {
      return new ColumnLineage(scopes).readResult(query);
    } catch (UnknownLineageException e) {
      return null;
    }
  }

  private List<Set<SourceColumn>> readResult(Query query) {
    List<Set<SourceColumn>> result = new ArrayList<>();
    for (var column : scopes.resolve(query).orElseThrow(UnknownLineageException::new).columns()) {
      result.add(read(column.value()).columns());
    }
    return result;
  }

  private ValueLineage read(Source source) {
    // Each use of an alias has a new source for the same expression.
    Object key = source instanceof Source.Computed(Expr expression) ? expression : source;
    if (!known.containsKey(key)) {
      if (++depth > DEPTH_MAX) {
        throw new UnknownLineageException();
      }
      known.put(key, trace(source));
      depth--;
    }
    return known.get(key);
  }

  private ValueLineage trace(Source source) {
    return switch (source) {
      case Source.Stored stored ->
          ValueLineage.of(new SourceColumn(stored.relation().name().toString(), stored.column()));
      case Source.Computed(Expr expression) -> trace(expression);
      case Source.Field(Source parent, List<String> path) -> read(parent).field(path);
      case Source.Combined(List<Source> parts) -> {
        Set<SourceColumn> columns = new LinkedHashSet<>();
        parts.forEach(part -> columns.addAll(read(part).columns()));
        yield ValueLineage.of(columns);
      }
      case Source.Unknown _ -> throw new UnknownLineageException();
    };
  }

  private ValueLineage trace(Expr expression) {
    if (expression instanceof Expr.Column column) {
      return readName(column);
    }
    Set<SourceColumn> columns = new LinkedHashSet<>();
    Set<Expr.Column> parameters = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Expr node : Expr.findOwn(expression, Expr.class)) {
      switch (node) {
        case Expr.Column column when !parameters.contains(column) ->
            columns.addAll(readName(column).columns());
        case Expr.Star _, Expr.Positional _ -> throw new UnknownLineageException();
        case Expr.Lambda lambda -> parameters.addAll(listParameterUses(lambda));
        case Expr.Subquery subquery when !subquery.exists() ->
            readResult(subquery.query()).forEach(columns::addAll);
        default -> {} // Only the children contribute.
      }
    }
    return new ValueLineage(columns, fields(expression));
  }

  private ValueLineage readName(Expr.Column name) {
    Source source = names.bind(name);
    if (source != null) {
      return read(source);
    }
    if (FUNCTIONS.contains(String.join(".", name.path()).toLowerCase(Locale.ROOT))) {
      return ValueLineage.EMPTY;
    }
    throw new UnknownLineageException();
  }

  /** Returns the names in a lambda function that refer to its parameters. */
  private List<Expr.Column> listParameterUses(Expr.Lambda lambda) {
    Set<String> parameters = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    for (Expr.Column name : lambda.parameters().findAll(Expr.Column.class)) {
      if (lambda.arrow() && names.bind(name) != null) {
        // x -> … could also be the JSON operator applied to column x.
        throw new UnknownLineageException();
      }
      parameters.addAll(name.path());
    }
    return lambda.findAll(Expr.Column.class).stream()
        .filter(name -> parameters.contains(name.path().getFirst()))
        .toList();
  }

  /** Returns the lineage of each field if the expression builds a struct; otherwise empty. */
  private Map<String, ValueLineage> fields(Expr expression) {
    if (onlyArgument("unnest", expression) instanceof Expr.Case choice) {
      return fieldsOfCase(choice);
    }
    Map<String, ValueLineage> fields = new HashMap<>();
    if (expression instanceof Expr.Call call && call.name().equals("struct_pack")) {
      for (int i = 0; i < call.arguments().size(); i++) {
        String name = call.argumentNames().get(i).toLowerCase(Locale.ROOT);
        fields.put(name, read(new Source.Computed(call.arguments().get(i))));
      }
    }
    return fields;
  }

  /**
   * Returns the lineage of each field of {@code CASE WHEN … THEN [struct_pack(…)] … END}, which is
   * how the query of a MERGE chooses a row. Empty for any other expression.
   */
  private Map<String, ValueLineage> fieldsOfCase(Expr.Case choice) {
    Map<String, ValueLineage> all = new HashMap<>();
    for (Expr result : choice.results()) {
      if (result instanceof Expr.Literal) {
        continue;
      }
      Expr element = onlyArgument("list_value", result);
      Map<String, ValueLineage> fields = element == null ? Map.of() : fields(element);
      if (fields.isEmpty()) {
        return Map.of();
      }
      fields.forEach((name, lineage) -> all.merge(name, lineage, ValueLineage::union));
    }
    return all;
  }

  private static @Nullable Expr onlyArgument(String function, Expr expression) {
    return expression instanceof Expr.Call call
            && call.name().equals(function)
            && call.arguments().size() == 1
        ? call.arguments().getFirst()
        : null;
  }
}
