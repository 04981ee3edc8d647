package dev.weir.engine.analyzer.resolve;

import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.resolve.ComparedValues.Source;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Query;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types.DecimalType;

/**
 * Warns where PostgreSQL's dialect gives a decimal with more than 18 decimal places a common type
 * with another number, as in a CASE. DuckDB drops the places that do not fit into 38 digits.
 * Stateless.
 */
public final class RoundedBranches {
  private static final int DIGITS_MAX = 38;
  private static final int SCALE_MAX = 18;

  /** The dialect passes each branch that may be a decimal to this macro, except a literal. */
  private static final String NARROW = "pg_op_narrow";

  private static final Pattern LONG_SCALE = Pattern.compile("\\.\\d{19}|, ?(19|[23]\\d)\\)");

  private RoundedBranches() {}

  public static List<String> warnings(ParsedStatement statement, Resolution resolution) {
    if (resolution.texts(statement).noneMatch(sql -> sql.contains(NARROW))
        || (resolution.texts(statement).noneMatch(LONG_SCALE.asPredicate())
            && ComparedValues.listTables(resolution).stream()
                .flatMap(table -> table.schema().columns().stream())
                .noneMatch(column -> scaleOf(column.type()) > SCALE_MAX))) {
      return List.of();
    }
    ComparedValues values = new ComparedValues(statement, resolution, List.of());
    Set<Node> owners = Collections.newSetFromMap(new IdentityHashMap<>());
    resolution.findAll(statement, Expr.Call.class).stream()
        .filter(RoundedBranches::isNarrowed)
        .forEach(branch -> owners.add(findOwner(branch)));
    return owners.stream()
            .flatMap(owner -> listBranches(owner).stream())
            .anyMatch(branches -> mayRound(branches, values))
        ? List.of(
            "A decimal with more than 18 decimal places may be rounded to the common type of a CASE, COALESCE, UNION or the like. Cast all operands to one numeric(p, s).")
        : List.of();
  }

  private static boolean isNarrowed(Expr value) {
    return value instanceof Expr.Call call && call.name().startsWith(NARROW);
  }

  /** Returns the expression, list of rows or outermost set operation that has a branch. */
  private static Node findOwner(Expr branch) {
    Node owner = Objects.requireNonNull(branch.parent());
    while (owner instanceof Query && owner.parent() instanceof Query.SetOperation outer) {
      owner = outer;
    }
    return owner;
  }

  /** Lists the groups of expressions that get a common type. */
  private static List<List<Expr>> listBranches(Node owner) {
    List<List<Expr>> rows =
        switch (owner) {
          case Query.SetOperation _ -> listRows(owner);
          case FromItem.Values values -> values.rows();
          case Expr.Case choice -> choice.results().stream().map(List::of).toList();
          case Expr.Operation choice -> choice.operands().stream().map(List::of).toList();
          case Expr.Call call when call.name().matches("greatest|least|%") ->
              call.arguments().stream().map(List::of).toList();
          default -> List.of();
        };
    int width = rows.stream().mapToInt(List::size).min().orElse(0);
    return IntStream.range(0, width)
        .mapToObj(index -> rows.stream().map(row -> row.get(index)).toList())
        .toList();
  }

  private static List<List<Expr>> listRows(Node query) {
    return switch (query) {
      case Query.Select select -> List.of(select.items());
      case Query.SetOperation set ->
          set.operands().stream().flatMap(operand -> listRows(operand).stream()).toList();
      default -> List.of();
    };
  }

  private static boolean mayRound(List<Expr> branches, ComparedValues values) {
    List<Integer> scales = branches.stream().map(values::estimateScale).toList();
    int scale = Collections.max(scales);
    return scale > SCALE_MAX
        && IntStream.range(0, branches.size())
            .filter(i -> scales.get(i) < scale && isNarrowed(branches.get(i)))
            .anyMatch(i -> !leavesRoom(values.trace(branches.get(i)), scale));
  }

  /** Returns whether a branch is known to have few enough integer digits for a scale. */
  private static boolean leavesRoom(List<Source> columns, int scale) {
    return !columns.isEmpty()
        && columns.stream()
            .allMatch(
                column ->
                    !(column.stored() instanceof DecimalType decimal)
                        || decimal.precision() - decimal.scale() + scale <= DIGITS_MAX);
  }

  static int scaleOf(Type type) {
    return type instanceof DecimalType decimal ? decimal.scale() : 0;
  }
}
