package dev.weir.engine.analyzer.check;

import dev.weir.contracts.query.QueryRequest;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Operator;
import dev.weir.engine.analyzer.syntax.Query;
import dev.weir.types.ColumnTypes;
import dev.weir.types.LogicalType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types.NestedField;
import org.jspecify.annotations.Nullable;

/**
 * The comparisons of a statement and its views, with the table columns and parameter values behind
 * their operands. Columns are traced by name, which suffices only for warnings. Not thread-safe.
 */
public final class ComparedValues {
  /**
   * The relation whose columns replace the parameters of a batch, whose values are unknown here.
   */
  public static final String BATCH = "weir_parameters";

  /** Bounds the traces of one statement together. */
  private static final int STEPS_MAX = 50_000;

  /** The functions whose result has the type of their first argument. */
  private static final Set<String> SELECTING =
      Set.of(
          "min",
          "max",
          "lag",
          "lead",
          "first_value",
          "last_value",
          "nth_value",
          "nullif",
          "pg_op_nullif",
          "pg_op_narrow",
          "pg_op_narrow_once",
          Expr.WIDEN);

  record Comparison(boolean ordering, List<Expr> operands) {}

  record Source(Type stored, @Nullable LogicalType logical) {
    boolean has(LogicalType.Kind kind) {
      return logical != null && logical.kind() == kind;
    }
  }

  record TableColumns(String name, Schema schema, ColumnTypes types) {
    static List<TableColumns> of(Resolution resolution) {
      return listTables(resolution).stream()
          .map(table -> new TableColumns(table.name().name(), table.schema(), table.types()))
          .toList();
    }
  }

  private final List<TableColumns> tables;
  private final List<@Nullable Object> parameters;
  private final List<Comparison> comparisons = new ArrayList<>();
  private final Map<String, List<Expr>> aliases = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
  private int steps;

  ComparedValues(
      ParsedStatement statement, Resolution resolution, List<@Nullable Object> parameters) {
    this(resolution.findAll(statement, Node.class), TableColumns.of(resolution), parameters);
  }

  ComparedValues(List<Node> nodes, List<TableColumns> tables, List<@Nullable Object> parameters) {
    this.tables = tables;
    this.parameters = parameters;
    for (Node node : nodes) {
      if (node instanceof Expr value && !value.alias().isEmpty()) {
        addAlias(value.alias(), value);
      }
      if (node instanceof Expr.Operation(_, Operator operator, List<Expr> operands)
          && (operator.isComparison() || operator.isOrdering() || operator == Operator.IN)) {
        comparisons.add(new Comparison(operator.isOrdering(), operands));
      } else if (node instanceof Expr.Call call && call.name().equals("nullif")) {
        comparisons.add(new Comparison(false, call.arguments()));
      } else if (node instanceof Expr.Subquery any
          && any.operand() instanceof Expr operand
          && any.query() instanceof Query.Select select) {
        List<Expr> sides = List.of(operand, select.items().getFirst());
        comparisons.add(new Comparison(any.comparison().isOrdering(), sides));
      } else if (node instanceof Query.SetOperation set) {
        addAliases(set);
      }
    }
  }

  private void addAlias(String name, Expr value) {
    aliases.computeIfAbsent(name, _ -> new ArrayList<>()).add(value);
  }

  /** The first SELECT of a UNION names the values of the others, which may be any strings. */
  private void addAliases(Query.SetOperation set) {
    Query first = set;
    while (first instanceof Query.SetOperation nested) {
      first = nested.operands().getFirst();
    }
    List<Expr> names = first instanceof Query.Select select ? select.items() : List.of();
    for (Query operand : set.operands()) {
      List<Expr> items = operand instanceof Query.Select select ? select.items() : List.of();
      for (int i = 0; i < Math.min(names.size(), items.size()); i++) {
        Expr named = names.get(i);
        addAlias(
            named.alias().isEmpty() && named instanceof Expr.Column column
                ? column.path().getLast()
                : named.alias(),
            items.get(i));
      }
    }
  }

  /**
   * Returns the parameters to examine: those of SQL drivers. The viewer of a dashboard cannot act
   * on a warning.
   */
  public static List<@Nullable Object> parametersOf(QueryRequest request) {
    return request.origin().kind().isDriver() ? request.parameters() : List.of();
  }

  static List<ResolvedTable> listTables(Resolution resolution) {
    return resolution.visible().values().stream()
        .filter(ResolvedTable.class::isInstance)
        .map(ResolvedTable.class::cast)
        .toList();
  }

  List<Comparison> comparisons() {
    return comparisons;
  }

  /** Returns the value of a parameter; null for any other expression. */
  @Nullable Object findValue(Expr operand) {
    int number =
        operand instanceof Expr.Parameter parameter && parameter.identifier().matches("\\d{1,6}")
            ? Integer.parseInt(parameter.identifier())
            : 0;
    return number >= 1 && number <= parameters.size() ? parameters.get(number - 1) : null;
  }

  /** Returns whether an operand has a logical type of this kind. */
  boolean has(Expr operand, LogicalType.Kind kind) {
    List<Source> sources = trace(operand);
    return !sources.isEmpty() && sources.stream().allMatch(source -> source.has(kind));
  }

  /** Returns the columns whose type an operand may have; none if it may have another type. */
  List<Source> trace(Expr operand) {
    List<Source> sources = new ArrayList<>();
    Deque<Expr> pending = new ArrayDeque<>(List.of(operand));
    Set<Expr> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    while (!pending.isEmpty()) {
      Expr next = pending.removeFirst();
      List<Source> direct = findColumns(next, true);
      // The column of a view or subquery can come from any table or alias that has its name.
      List<Source> columns = direct.isEmpty() ? findColumns(next, false) : direct;
      List<Expr> inputs = direct.isEmpty() ? listInputs(next) : List.of();
      boolean isNull =
          next instanceof Expr.Literal literal && literal.kind() == Expr.LiteralKind.NULL_LITERAL;
      if (columns.isEmpty() && inputs.isEmpty() && !isNull) {
        return List.of();
      }
      sources.addAll(columns);
      if (inputs.isEmpty()
          || (next instanceof Expr.Column column && !names.add(column.path().getLast()))) {
        continue;
      }
      if (!spend(inputs.size())) {
        return List.of();
      }
      inputs.stream().filter(seen::add).forEach(pending::add);
    }
    return sources;
  }

  /** Counts steps of a trace, and returns whether it may continue. */
  private boolean spend(int count) {
    steps = Math.min(steps + count, STEPS_MAX);
    return steps < STEPS_MAX;
  }

  /** Returns a warning if a trace so far was abandoned, so that another warning may be missing. */
  List<String> warnings() {
    return steps < STEPS_MAX
        ? List.of()
        : List.of(
            "The statement is too complex to check its comparisons of enum, JSONB and REAL values. Cast the other operand of each to the same type.");
  }

  /** Returns whether a value may be computed from a REAL without a cast to another type. */
  boolean containsReal(List<Expr> values) {
    Deque<Node> pending = new ArrayDeque<>(values);
    Set<Node> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    while (!pending.isEmpty()) {
      Node next = pending.removeFirst();
      if (next instanceof Expr value && isReal(value)) {
        return true;
      }
      if (next instanceof Expr.Column column && names.add(column.path().getLast())) {
        pending.addAll(listInputs(column));
      } else if (!(next instanceof Expr.Cast) && seen.add(next)) {
        pending.addAll(next.children());
      }
    }
    return false;
  }

  private boolean isReal(Expr value) {
    return value instanceof Expr.Cast cast
        ? cast.type().name().matches("(?i)FLOAT4?|REAL")
        : findValue(value) instanceof Float
            || findColumns(value, false).stream()
                .anyMatch(column -> column.stored().typeId() == Type.TypeID.FLOAT);
  }

  /** Returns the name of the type of a parameter of a batch; empty for any other expression. */
  String findBatchType(Expr operand) {
    List<Expr> inputs = isBatchParameter(operand) ? listInputs(operand) : List.of();
    return !inputs.isEmpty() && inputs.getFirst() instanceof Expr.Cast cast
        ? cast.type().name()
        : "";
  }

  static boolean isBatchParameter(Expr operand) {
    return operand instanceof Expr.Column column && column.path().getFirst().equals(BATCH);
  }

  /** Returns the expressions whose type a node has. */
  List<Expr> listInputs(Expr node) {
    return switch (node) {
      case Expr.Column column -> aliases.getOrDefault(column.path().getLast(), List.of());
      case Expr.Case choice -> choice.results();
      case Expr.Operation choice when choice.operator() == Operator.COALESCE -> choice.operands();
      case Expr.Call call when call.name().matches("greatest|least") -> call.arguments();
      case Expr.Call call when SELECTING.contains(call.name()) ->
          call.arguments().stream().limit(1).toList();
      case Expr.Call call when call.name().matches("pg_op_as_type_of|cast_to_type") ->
          call.arguments().stream().skip(1).toList();
      case Expr.Subquery scalar
          when !scalar.exists()
              && scalar.operand() == null
              && scalar.query() instanceof Query.Select select ->
          select.items();
      default -> List.of();
    };
  }

  /** Returns the columns with a name; if {@code direct}, only those of its own FROM clause. */
  List<Source> findColumns(Expr name, boolean direct) {
    if (!(name instanceof Expr.Column column)) {
      return List.of();
    }
    List<String> named = direct ? listTableNames(column) : List.of();
    List<Source> found = new ArrayList<>();
    for (TableColumns table : tables) {
      NestedField field = table.schema().asStruct().caseInsensitiveField(column.path().getLast());
      if (field != null && (!direct || named.stream().anyMatch(table.name()::equalsIgnoreCase))) {
        found.add(new Source(field.type(), table.types().byFieldId().get(field.fieldId())));
      }
    }
    return found;
  }

  /** Returns the tables in the FROM clause of a column's SELECT that match its qualifier. */
  private static List<String> listTableNames(Expr.Column column) {
    List<String> path = column.path();
    return findSelect(column) instanceof Query.Select select
        ? select.from().findAll(FromItem.Table.class).stream()
            .filter(table -> findSelect(table) == select)
            .filter(
                table ->
                    path.size() == 1 || table.label().equalsIgnoreCase(path.get(path.size() - 2)))
            .map(table -> table.path().getLast())
            .toList()
        : List.of();
  }

  static @Nullable Node findSelect(Node node) {
    Node outer = node;
    while (outer != null && !(outer instanceof Query.Select)) {
      outer = outer.parent();
    }
    return outer;
  }
}
