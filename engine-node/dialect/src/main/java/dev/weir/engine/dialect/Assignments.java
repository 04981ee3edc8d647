package dev.weir.engine.dialect;

import dev.weir.contracts.query.ResultColumn;
import dev.weir.engine.analyzer.command.ColumnCommand;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.DataCommand;
import dev.weir.engine.analyzer.command.MergeClause;
import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.engine.analyzer.command.ValuesList;
import dev.weir.engine.analyzer.function.NumericPlaces;
import dev.weir.engine.dialect.query.FloatRange;
import dev.weir.engine.dialect.query.Types;
import dev.weir.sql.EditedText;
import dev.weir.sql.EditedText.Edit;
import dev.weir.sql.SqlText;
import dev.weir.sql.StatementPart;
import dev.weir.sql.Token;
import dev.weir.sql.TokenSpan;
import dev.weir.sql.TypeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Makes the implicit conversions of the values that a statement assigns to columns explicit, so
 * that {@code Casts} gives them PostgreSQL's meaning. This is the only step of the translation that
 * needs the catalog. Single-use.
 */
public final class Assignments {
  /** The types that one statement depends on. They are requested only if a value needs them. */
  public interface Catalog {
    /** Lists the columns of the table with this translated name; none if it does not exist. */
    List<ResultColumn> listColumns(List<String> table);

    /** Lists the columns of the query whose rows the statement inserts; none if it is invalid. */
    List<ResultColumn> describeSource();

    /** Lists the columns of a query in PostgreSQL's dialect; none if it is invalid. */
    List<ResultColumn> describe(String query);
  }

  private static final List<String> AFTER_SELECT_LIST =
      List.of("FROM", "WHERE", "GROUP", "ORDER", "LIMIT");

  private final WrittenCommand written;
  private final Catalog catalog;
  private final AssignedConstants constants;
  private final List<Edit> edits = new ArrayList<>();
  private final List<TypeName> byPosition = new ArrayList<>();
  private final Map<String, TypeName> byName = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
  private boolean loaded;

  private Assignments(WrittenCommand written, Catalog catalog, AssignedConstants constants) {
    this.written = written;
    this.catalog = catalog;
    this.constants = constants;
  }

  /** Returns the statement with the casts, still in PostgreSQL's dialect. */
  public static EditedText cast(
      WrittenCommand written, Catalog catalog, AssignedConstants constants) {
    Assignments assignments = new Assignments(written, catalog, constants);
    String sql = written.sql();
    Command command = written.command();
    List<StatementPart> parts = written.parts();
    switch (command instanceof TableCommand.AlterIfExists alter ? alter.change() : command) {
      case DataCommand change -> assignments.castValues(change);
      case ColumnCommand.SetType change when change.using() == null ->
          assignments.castStoredValues(change.column(), sql, parts.getLast());
      case TableCommand.CreateTable _, ColumnCommand _ -> assignments.castDefaults(sql, parts);
      default -> {}
    }
    return EditedText.of(sql, assignments.edits);
  }

  private void castValues(DataCommand command) {
    switch (command) {
      case DataCommand.Returning returning -> castValues(returning.change());
      case DataCommand.Update update -> castAssignments(update.assignments());
      case DataCommand.Merge merge -> merge.clauses().forEach(this::castClause);
      case DataCommand.Insert insert -> {
        if (insert.mapping() == DataCommand.Mapping.BY_POSITION) {
          castSource(insert);
        }
        if (insert.conflict() != null) {
          castAssignments(insert.conflict().assignments());
        }
      }
      case DataCommand.Copy _, DataCommand.Delete _, DataCommand.Truncate _ -> {}
    }
  }

  private void castClause(MergeClause clause) {
    if (clause.action() instanceof MergeClause.Update update) {
      castAssignments(update.assignments());
    } else if (clause.action() instanceof MergeClause.Insert insert) {
      castRow(insert.columns(), insert.values());
    }
  }

  private void castSource(DataCommand.Insert insert) {
    ValuesList values = ValuesList.of(insert.query());
    if (values == null) {
      loadColumns();
      castSelectedStrings(insert.columns(), listSelected(insert.query()));
      castSelected(insert);
    } else if (values.rows().stream().map(List::size).distinct().count() == 1) {
      values.rows().forEach(row -> castRow(insert.columns(), row));
    }
  }

  private void castRow(List<String> names, List<SqlSlice> row) {
    for (int i = 0; i < row.size(); i++) {
      int position = i;
      castValue(row.get(i), () -> findType(names, position));
    }
    if (names.isEmpty() && !row.isEmpty()) {
      loadColumns();
      if (row.size() < byPosition.size()) {
        enclose(row.getLast(), "", ", DEFAULT".repeat(byPosition.size() - row.size()));
      }
    }
  }

  /** The casts follow the query, because they would change its order and its groups. */
  private void castSelected(DataCommand.Insert insert) {
    List<String> names = insert.columns();
    if (IntStream.range(0, byPosition.size())
        .mapToObj(i -> findType(names, i))
        .noneMatch(AssignmentCasts::mayNeedCast)) {
      return;
    }
    List<ResultColumn> selected = catalog.describeSource();
    // The description does not know the values of the parameters.
    boolean mayChange = constants.mayChange(listParameters(insert));
    List<String> aliases = new ArrayList<>();
    List<String> items = new ArrayList<>();
    for (int i = 0; i < selected.size(); i++) {
      TypeName target = findType(names, i);
      String cast =
          target != null
                  && (AssignmentCasts.needsCast(selected.get(i).type(), target)
                      || (mayChange && AssignmentCasts.canRound(target)))
              ? "::" + AssignmentCasts.nameOf(target)
              : "";
      aliases.add("c" + i);
      items.add("c" + i + cast);
    }
    if (!items.equals(aliases)) {
      enclose(
          insert.query(),
          " SELECT " + String.join(", ", items) + " FROM (",
          "\n) AS weir_source (" + String.join(", ", aliases) + ") ");
    }
  }

  private static List<SqlSlice.Parameter> listParameters(DataCommand.Insert insert) {
    List<SqlSlice.Parameter> parameters = new ArrayList<>(insert.query().parameters());
    if (insert.with() != null) {
      parameters.addAll(insert.with().clause().parameters());
    }
    return parameters;
  }

  /** Returns no items for a set operation, in which PostgreSQL gives a string the type text. */
  private static List<SqlSlice> listSelected(SqlSlice query) {
    TokenSpan tokens = FragmentRewriter.unwrap(query.tokens());
    if (tokens.topLevel().anyMatch(i -> tokens.get(i).isWordIn(SqlSlice.SET_OPERATORS))) {
      return List.of();
    }
    TokenSpan rest =
        tokens.from(Math.min(tokens.size(), tokens.find(i -> tokens.is(i, "SELECT")) + 1));
    int end =
        rest.find(i -> rest.get(i).isWordIn(AFTER_SELECT_LIST) && !rest.is(i - 1, "DISTINCT"));
    return rest.slice(0, end).splitAtCommas().stream()
        .filter(item -> !item.isEmpty())
        .map(item -> query.subSlice(withoutAlias(item)))
        .toList();
  }

  private static TokenSpan withoutAlias(TokenSpan item) {
    int after = item.after(0);
    boolean aliased =
        item.is(after, "AS")
            || (item.size() == after + 1
                && item.getLast().isName()
                && !item.is(after, "ISNULL")
                && !item.is(after, "NOTNULL"));
    return aliased ? item.slice(0, after) : item;
  }

  private void castSelectedStrings(List<String> names, List<SqlSlice> items) {
    int position = 0;
    for (; position < items.size() && !isStar(items.get(position)); position++) {
      castSelectedString(items.get(position), findType(names, position));
    }
    // The width of a star is unknown, so the items after it count from the end.
    int shift = (names.isEmpty() ? byPosition : names).size() - items.size();
    for (int i = items.size() - 1; i > position && !isStar(items.get(i)); i--) {
      castSelectedString(items.get(i), findType(names, i + shift));
    }
  }

  private void castSelectedString(SqlSlice item, @Nullable TypeName type) {
    constants.check(item.tokens(), item.parameters(), () -> type);
    castString(item.text(), item.offset(), type);
  }

  private static boolean isStar(SqlSlice item) {
    return item.text().endsWith("*");
  }

  private @Nullable TypeName findType(List<String> names, int position) {
    if (position < 0 || position >= (names.isEmpty() ? byPosition : names).size()) {
      return null;
    }
    return names.isEmpty() ? byPosition.get(position) : byName.get(names.get(position));
  }

  private void castAssignments(List<DataCommand.Assignment> assignments) {
    assignments.stream()
        .filter(each -> !AssignmentCasts.isCopy(each))
        .forEach(each -> castValue(each.value(), () -> byName.get(each.column())));
  }

  private void castValue(SqlSlice value, Supplier<@Nullable TypeName> type) {
    TokenSpan tokens = value.tokens();
    Supplier<@Nullable TypeName> target =
        () -> {
          loadColumns();
          return type.get();
        };
    constants.check(tokens, value.parameters(), target);
    if (findString(value.text()) != null) {
      castString(value.text(), value.offset(), target.get());
    } else if (AssignmentCasts.isComputed(value)) {
      if (AssignmentCasts.isScientific(value.text())) {
        // Rows of plain literals are not rewritten, so no later step checks this one.
        FloatRange.DOUBLE.requireInside(FragmentRewriter.unwrap(tokens).compact());
      }
      if (target.get() instanceof TypeName column) {
        castComputed(value, column);
      }
    } else if (value.parameters().stream().anyMatch(constants::mayBeFloat)) {
      convertParameter(value, target.get());
    }
  }

  private void castComputed(SqlSlice value, TypeName column) {
    List<SqlSlice> floats =
        AssignmentCasts.canRound(column)
            ? AssignmentCasts.listConverted(value)
                .filter(parameter -> constants.mayBeFloat(parameter.parameters().getFirst()))
                .toList()
            : List.of();
    String cast =
        floats.isEmpty()
            ? AssignmentCasts.findCast(value, column, constants)
            : AssignmentCasts.nameOf(column);
    if (cast != null) {
      // A direct cast of ARRAY[a, b] would cast the arrays a and b to scalars.
      insert(value.offset(), AssignmentCasts.isMultidimensional(column) ? " coalesce(" : "(");
      // Inside a call, a parameter is converted like any other value.
      floats.forEach(parameter -> enclose(parameter, " coalesce(", ")"));
      insert(value.offset() + value.text().length(), ")::" + cast + " ");
    }
  }

  /** A macro may enclose a parameter that has a value, because its type need not be inferred. */
  private void convertParameter(SqlSlice value, @Nullable TypeName target) {
    TypeName element = AssignmentCasts.findElement(target);
    if (AssignmentCasts.isUnbounded(element)) {
      enclose(value, "pg_op_watched(pg_op_digits(", "), " + NumericPlaces.ALL + ")");
    } else if (AssignmentCasts.isReal(element) && constants.isBatch()) {
      String macro = AssignmentCasts.isReal(target) ? "pg_op_to_float(" : "pg_op_to_floats(";
      enclose(value, macro, ", NULL::real)");
    }
  }

  private void enclose(SqlSlice slice, String before, String after) {
    insert(slice.offset(), before);
    insert(slice.offset() + slice.text().length(), after);
  }

  private void insert(int offset, String text) {
    edits.add(new Edit(offset, offset, text));
  }

  /** Adds a USING clause only where a cast differs, because the clause forces a rewrite. */
  private void castStoredValues(String column, String sql, StatementPart type) {
    loadColumns();
    TypeName before = byName.get(column);
    // DuckDB's FLOAT is a real, so the type must be translated.
    TypeName after =
        TypeName.parse(Types.rewriteDefinition(sql.substring(type.start(), type.end())));
    if (before != null && !AssignmentCasts.convertsAlike(before, after)) {
      String cast = SqlText.name(column) + "::" + AssignmentCasts.nameOf(after);
      edits.add(new Edit(type.end(), type.end(), " USING " + cast + " "));
    }
  }

  private void castDefaults(String sql, List<StatementPart> parts) {
    String declared = "";
    int end = 0;
    for (StatementPart part : parts) {
      String text = sql.substring(part.start(), part.end());
      TokenSpan before = TokenSpan.of(sql.substring(end, part.start()));
      end = part.end();
      if (part.kind() == StatementPart.Kind.TYPE) {
        declared = text;
      } else if (before.is(before.size() - 2, "SET", "DEFAULT")) {
        loadColumns();
        castDefault(text, part.start(), () -> byName.get(before.at(before.size() - 3).value()));
      } else if (before.is(before.size() - 1, "DEFAULT")) {
        String type = declared;
        castDefault(text, part.start(), () -> TypeName.parse(Types.rewriteDefinition(type)));
      }
    }
  }

  private void castDefault(String value, int offset, Supplier<@Nullable TypeName> type) {
    TokenSpan tokens = TokenSpan.of(value);
    constants.check(tokens, List.of(), type);
    if (findString(value) != null) {
      castString(value, offset, type.get());
    } else if (AssignmentCasts.isComputedDefault(tokens, constants)
        && type.get() instanceof TypeName column
        && AssignmentCasts.canRound(column)
        && catalog.describe("SELECT " + value).stream()
            .anyMatch(result -> AssignmentCasts.needsCast(result.type(), column))) {
      // A cast with a precision reports no rounding, which a random number would cause at random.
      boolean random = tokens.containsWord(List.of("RANDOM")) && AssignmentCasts.isDecimal(column);
      String cast = random ? column.name() : AssignmentCasts.nameOf(column);
      insert(offset, " (");
      insert(offset + value.length(), ")::" + cast + " ");
    }
  }

  private void loadColumns() {
    if (!loaded) {
      loaded = true;
      for (ResultColumn column :
          catalog.listColumns(StatementTranslator.translateTarget(written))) {
        byPosition.add(TypeName.parseLenient(column.type()));
        byName.put(column.name(), byPosition.getLast());
      }
    }
  }

  private void castString(String value, int offset, @Nullable TypeName type) {
    Token string = findString(value);
    if (string != null && type != null && !AssignmentCasts.readsAlike(string.value(), type)) {
      int end = offset + string.end();
      edits.add(new Edit(end, end, "::" + AssignmentCasts.nameOf(type) + " "));
    }
  }

  private static @Nullable Token findString(String value) {
    TokenSpan tokens = FragmentRewriter.unwrap(TokenSpan.of(value));
    return tokens.size() == 1 && tokens.getFirst().kind() == Token.Kind.STRING
        ? tokens.getFirst()
        : null;
  }
}
