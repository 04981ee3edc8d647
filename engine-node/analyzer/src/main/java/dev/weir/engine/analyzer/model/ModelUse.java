package dev.weir.engine.analyzer.model;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.model.SqlModel;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Operator;
import dev.weir.engine.analyzer.syntax.Query;
import dev.weir.sql.EditedText.Edit;
import dev.weir.sql.SqlText;
import dev.weir.sql.TokenSpan;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One {@code MODEL('name')} of a query, with the fields and measures that its SELECT uses. */
final class ModelUse {
  private static final Set<String> ADDITIVE = Set.of("sum", "avg", "mean", "median");
  private static final Set<Operator> VALUE_OPERATORS =
      Set.of(
          Operator.COALESCE,
          Operator.ARRAY,
          Operator.SUBSCRIPT,
          Operator.SLICE,
          Operator.FIELD,
          Operator.OTHER);

  /** The variants of LIKE, and the common functions that return a boolean. */
  private static final Pattern PREDICATES =
      Pattern.compile("!?~~.?|.*contains|(starts|ends)_with|regexp_(matches|full_match)");

  private final QueryText text;
  private final FromItem.TableFunction item;
  private final Query.Select select;
  private final String name;
  private final SqlModel model;
  private final String alias;
  private final TokenSpan command;
  private final Set<String> names = new LinkedHashSet<>();
  private final List<Expr.Call> measures = new ArrayList<>();
  private final List<Edit> edits = new ArrayList<>();
  private boolean allFields;

  /**
   * @param command the remainder of the command whose subquery has the model; empty if there is
   *     none
   */
  ModelUse(
      QueryText text, FromItem.TableFunction item, String name, SqlModel model, TokenSpan command) {
    this.command = command;
    this.text = text;
    this.item = item;
    this.select = Objects.requireNonNull(findSelect(item));
    this.name = name;
    this.model = model;
    this.alias = item.alias().isEmpty() ? name : item.alias();
    this.allFields = !item.columnAliases().isEmpty();
    select.walk(this::visit);
  }

  /** Returns the innermost query around a node if it is a SELECT. */
  static Query.@Nullable Select findSelect(Node node) {
    Node outer = node.parent();
    while (outer != null && !(outer instanceof Query)) {
      outer = outer.parent();
    }
    return outer instanceof Query.Select found ? found : null;
  }

  static boolean isMeasure(Node node) {
    return node instanceof Expr.Call call && call.name().equals("measure");
  }

  private boolean visit(Node node) {
    switch (node) {
      case Expr.Call call when isMeasure(call) -> {
        if (findSelect(call) == select) {
          measures.add(call);
        }
      }
      case Expr.Call call when findSelect(call) == select -> requireCountedOnce(call);
      case Expr.Column column -> addColumn(column);
      case Expr.Star star -> allFields |= findSelect(star) == select && selectsModel(star);
      case Expr.Positional _ -> allFields = true;
      case FromItem.Join join -> {
        names.addAll(join.using());
        allFields |= join.pairing() == FromItem.Pairing.NATURAL;
      }
      default -> {}
    }
    return !isMeasure(node) && !(node instanceof Query.Cte && node.parent() == select);
  }

  private boolean selectsModel(Expr.Star star) {
    // ORDER BY ALL is a star too.
    return !(star.parent() instanceof Query.OrderBy && star.selector() == null)
        && (star.qualifier().isEmpty() || star.qualifier().equalsIgnoreCase(alias));
  }

  private void addColumn(Expr.Column column) {
    int join = indexOfJoin(column);
    List<String> path = column.path();
    if (join == 0 && isOuterTable(path.getFirst())) {
      throw text.refuse(
          item,
          "%s is ambiguous: it is a join of the model '%s', and also a name in the outer statement"
              .formatted(SqlText.name(path.getFirst()), name),
          "Write %s in quotes for the model's field, or give the outer table another alias."
              .formatted(SqlText.name(fieldOf(column))));
    }
    if (join >= 0) {
      TokenSpan tokens = text.from(column);
      String field = fieldOf(column);
      names.add(field);
      edits.add(
          new Edit(
              tokens.get(2 * join).start(), tokens.get(2 * join + 2).end(), SqlText.name(field)));
    } else if (path.size() == 1 || !isOtherTable(column)) {
      names.addAll(path);
    }
  }

  /** Returns the field that a column would be if it belongs to the model. */
  private String fieldOf(Expr.Column column) {
    int join = indexOfJoin(column);
    List<String> path = column.path();
    return join < 0 ? path.getLast() : path.get(join) + "." + path.get(join + 1);
  }

  /** Returns the position of the join's name in an unquoted {@code join.column}, or -1. */
  private int indexOfJoin(Expr.Column column) {
    List<String> path = column.path();
    boolean qualified = path.getFirst().equalsIgnoreCase(alias);
    int index = qualified && path.size() > 2 ? 1 : 0;
    return path.size() > index + 1
            && model.hasJoin(path.get(index))
            && (index == 1 || !qualified)
            && !isOtherTable(column)
        ? index
        : -1;
  }

  /** Returns whether the first name of a column is the label of another FROM item in its scope. */
  private boolean isOtherTable(Expr.Column column) {
    for (Node outer = column; outer != null && outer != select.parent(); outer = outer.parent()) {
      if (outer instanceof Query.Select scope && hasLabel(scope.from(), column.path().getFirst())) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether a correlated or lateral subquery could mean a table outside it by a name. */
  private boolean isOuterTable(String label) {
    boolean inExpression = false;
    Node inner = select;
    for (Node outer = select.parent(); outer != null; outer = outer.parent()) {
      inExpression |= outer instanceof Expr;
      if (outer instanceof FromItem.Join join
          && join.right() == inner
          && hasLabel(join.left(), label)) {
        return true;
      }
      if (outer instanceof Query.Select scope) {
        if (inExpression && hasLabel(scope.from(), label)) {
          return true;
        }
        inExpression = false;
      }
      inner = outer;
    }
    // A command has no syntax tree, so any name may be a table unless it is a qualifier or
    // assigned.
    return IntStream.range(0, command.size())
        .anyMatch(i -> command.get(i).isNamed(label) && !command.at(i + 1).isSymbolIn(".="));
  }

  private boolean hasLabel(FromItem from, String label) {
    List<Node> found = new ArrayList<>();
    from.walk(
        node -> {
          if (node != item && node instanceof FromItem one && one.label().equalsIgnoreCase(label)) {
            found.add(one);
          }
          return node instanceof FromItem.Join;
        });
    return !found.isEmpty();
  }

  private void requireCountedOnce(Expr.Call call) {
    if (!ADDITIVE.contains(call.name()) || call.modified() || call.arguments().size() != 1) {
      return;
    }
    List<String> fields = listValueFields(call.arguments().getFirst(), call.window());
    if (fields.isEmpty()) {
      return;
    }
    if (select.from() == item && fields.stream().allMatch(model::repeats)) {
      throw text.refuse(
          call,
          "%s(%s) would count each value once for every matching row of the model's base table"
              .formatted(call.name(), SqlText.name(fields.getFirst())),
          "Define a measure of this field in the model, which counts each row of the joined table once, and select it with MEASURE(name).");
    }
    if (call.name().equals("sum") && model.addsRepeated(argumentWithoutAlias(call))) {
      throw text.refuse(
          call,
          "this sum would count a joined table's value once for every matching row of the model's base table",
          "Define a measure for each of the added fields in the model, and write MEASURE(first) + MEASURE(second).");
    }
  }

  private String argumentWithoutAlias(Expr.Call call) {
    TokenSpan tokens = text.call(call);
    TokenSpan argument = tokens.inside(tokens.find(i -> tokens.is(i, "(")));
    IntPredicate qualifier = i -> argument.at(i).isNamed(alias) && argument.is(i + 1, ".");
    return IntStream.range(0, argument.size())
        .filter(i -> !qualifier.test(i) && !qualifier.test(i - 1))
        .mapToObj(i -> argument.get(i).text())
        .collect(Collectors.joining(" "));
  }

  /**
   * Lists the fields from which an expression takes its value. Conditions do not count.
   *
   * @param inWindow whether a function in it may be an aggregate, which has no repeated values
   */
  private List<String> listValueFields(Expr value, boolean inWindow) {
    boolean mayAggregate =
        inWindow
            && value.findAll(Expr.Call.class).stream()
                .anyMatch(call -> call.name().chars().anyMatch(Character::isLetter));
    return mayAggregate ? List.of() : valueColumns(value).map(this::fieldOf).toList();
  }

  private static Stream<Expr.Column> valueColumns(Node node) {
    return switch (node) {
      case Expr.Column column -> Stream.of(column);
      case Expr.Case choice -> choice.results().stream().flatMap(ModelUse::valueColumns);
      case Expr.Operation operation when !VALUE_OPERATORS.contains(operation.operator()) ->
          Stream.empty();
      case Expr.Call call when PREDICATES.matcher(call.name()).matches() -> Stream.empty();
      default -> node.children().stream().flatMap(ModelUse::valueColumns);
    };
  }

  /**
   * Writes the model's relation and the edits that replace the model, its joined fields and its
   * measures.
   *
   * @param columns returns the column names of a table
   */
  ModelExpansion.Part expand(Function<String, List<String>> columns) {
    List<String> used = measures.stream().map(this::measureName).toList();
    SqlModel.Relation relation;
    try {
      relation = model.compile(allFields ? model.listFields(columns, true) : names, used, alias);
    } catch (WeirException e) {
      throw text.at(findCause(), e);
    }
    List<Edit> all = new ArrayList<>(edits);
    String label = item.alias().isEmpty() ? " AS " + SqlText.name(alias) : "";
    all.add(replace(item, "(" + relation.sql() + "\n)" + label));
    for (int i = 0; i < used.size(); i++) {
      all.add(replace(measures.get(i), relation.measures().get(used.get(i))));
    }
    select.items().stream().filter(each -> each.alias().isEmpty()).forEach(each -> name(each, all));
    return new ModelExpansion.Part(name, model, List.copyOf(names), relation, all);
  }

  /** Returns the call to blame for a failed compilation. */
  private Node findCause() {
    for (Expr.Call call : measures) {
      try {
        SqlModel.Relation unused = model.compile(List.of(), List.of(measureName(call)), alias);
      } catch (WeirException e) {
        return call;
      }
    }
    return item;
  }

  /** Names a result column with a measure, which DuckDB would name after the expanded SQL. */
  private void name(Expr selected, List<Edit> all) {
    selected.findAll(Expr.Call.class).stream()
        .filter(call -> isMeasure(call) && findSelect(call) == select)
        .findFirst()
        .ifPresent(
            call -> {
              TokenSpan tokens = text.selectItem(call, item);
              String label = selected == call ? measureName(call) : tokens.text();
              int end = tokens.getLast().end();
              all.add(new Edit(end, end, " AS " + SqlText.name(label) + " "));
            });
  }

  private Edit replace(Node call, String sql) {
    TokenSpan tokens = text.call(call);
    return new Edit(tokens.getFirst().start(), tokens.getLast().end(), sql);
  }

  private String measureName(Expr.Call call) {
    if (call.window() || call.modified() || call.filter() != null) {
      throw text.refuse(
          call,
          "MEASURE cannot have OVER, FILTER, DISTINCT or ORDER BY",
          "Filter the rows with WHERE. For a window over the groups, write sum(MEASURE(name)) OVER (…).");
    }
    List<String> path =
        call.arguments().size() == 1 && call.arguments().getFirst() instanceof Expr.Column column
            ? column.path()
            : List.of();
    boolean qualified = path.size() == 2 && path.getFirst().equalsIgnoreCase(alias);
    if ((path.size() != 1 && !qualified) || !text.from(call).is(1, "(") || call.path().size() > 1) {
      throw text.refuse(
          call,
          "MEASURE takes the name of one measure, as in MEASURE(revenue)",
          "The measures of the model are " + String.join(", ", model.listMeasures()) + ".");
    }
    return path.getLast();
  }
}
