package dev.weir.crds.notebook;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.StatementDescription;
import dev.weir.sql.EditedText;
import dev.weir.sql.FilterLiterals;
import dev.weir.sql.MainKeyword;
import dev.weir.sql.SqlLexer;
import dev.weir.sql.SqlText;
import dev.weir.sql.Token;
import dev.weir.sql.TokenSpan;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The statement of a query cell, rewritten for execution.
 *
 * <p>Named parameters become positional. A statement can read an earlier query cell like a table:
 * the cell {@code by-hour} can also be written {@code by_hour}. Such cells are prepended as common
 * table expressions. The rewrite adds no lines.
 *
 * @param sql the statement with {@code $1} instead of {@code $name}; quoted text and comments are
 *     unchanged
 * @param parameters values of the parameters that it uses, in order
 * @param reads the original SQL of the cells that it reads, by cell name
 * @param values the notebook's parameter values as strings, by name
 * @param lettersAhead length of the prepended text, which is inserted before the statement's first
 *     word or after its WITH keyword
 */
public record CellStatement(
    String sql,
    List<@Nullable Object> parameters,
    Map<String, String> reads,
    Map<String, @Nullable String> values,
    int lettersAhead) {
  /** Maximum number of result rows that a notebook displays and stores. */
  public static final int ROWS_MAX = 2_000;

  private static final Set<String> QUERIES =
      Set.of("select from values table pivot unpivot show describe summarize".split(" "));

  /**
   * Builds the statement of {@code cell}.
   *
   * @param spec the cell's notebook; parameters take their default values
   * @param isTable tests whether a table or view of a given name exists
   * @throws WeirException BAD_REQUEST if a name is that of both a table and an earlier query
   */
  public static CellStatement of(NotebookSpec spec, Cell cell, Predicate<String> isTable) {
    Map<String, String> definitions = new LinkedHashMap<>();
    Map<String, String> reads = new LinkedHashMap<>();
    addRead(spec, cell, isTable, definitions, reads);
    // Referenced cells become CTEs in the same WITH clause as the statement's own CTEs. A cell that
    // has the same name as one of those CTEs is therefore renamed.
    Map<String, String> renamed = new HashMap<>();
    StatementText.defined(statement(cell)).stream()
        .filter(definitions::containsKey)
        .forEach(name -> renamed.put(name, name + " (cell)"));
    String own = StatementText.redirect(statement(cell), renamed);
    // Under WITH RECURSIVE, wrap each cell in a subquery. Otherwise a top-level UNION in the cell
    // would be treated as a recursive query.
    String form =
        StatementText.isRecursive(own) ? "\"%s\" AS (SELECT * FROM (%s))" : "\"%s\" AS (%s)";
    String text =
        definitions.isEmpty()
            ? own
            : StatementText.withTables(
                own,
                definitions.entrySet().stream()
                    .map(
                        table ->
                            form.formatted(
                                renamed.getOrDefault(table.getKey(), table.getKey()),
                                StatementText.redirect(table.getValue(), renamed)))
                    .collect(Collectors.joining(", ")));
    List<Parameter> used = new ArrayList<>();
    String sql =
        EditedText.replaceTokens(
            text, token -> toPositional(token.text(), spec.parameters(), used));
    List<@Nullable Object> parameters = new ArrayList<>();
    Map<String, @Nullable String> values = new LinkedHashMap<>();
    for (Parameter parameter : used) {
      parameters.add(value(parameter));
      values.put(parameter.name(), parameter.initial());
    }
    return new CellStatement(sql, parameters, reads, values, text.length() - own.length());
  }

  /**
   * Returns a predicate that tests whether a table or view exists for {@code caller}, and caches
   * the results. The predicate is not thread-safe.
   *
   * @param describer describes a statement through the gateway
   */
  public static Predicate<String> tables(
      Function<QueryRequest, StatementDescription> describer, Caller caller, String namespace) {
    Map<String, Boolean> known = new HashMap<>();
    return name ->
        known.computeIfAbsent(name, unused -> isTable(describer, caller, namespace, name));
  }

  /**
   * Returns a statement in which {@code name} is a table with the rows of {@code query}. Because
   * {@code query} becomes a subquery, the statement is invalid if it would modify data.
   *
   * @throws WeirException SYNTAX_ERROR if {@code query} would not stay within its parentheses
   */
  public static String withTable(String statement, String name, String query) {
    int depth = 0;
    for (Token token : SqlLexer.tokenizeWithComments(query)) {
      if (token.isSymbol('(')) {
        depth++;
      } else if (token.isSymbol(')')) {
        depth--;
      }
      if (depth < 0 || token.kind() == Token.Kind.UNTERMINATED) {
        throw new WeirException(
            ErrorCode.SYNTAX_ERROR,
            "The chart's source query has an unmatched parenthesis, quote or comment.",
            "Correct the query.");
      }
    }
    return StatementText.withTables(
        statement,
        SqlText.name(name) + " AS (SELECT * FROM (" + StatementText.inOneLine(query) + "))");
  }

  /**
   * Checks that the notebook defines every named parameter of the statement.
   *
   * @throws WeirException BAD_REQUEST
   */
  public void requireParameters() {
    for (Token token : TokenSpan.of(sql)) {
      if (token.kind() == Token.Kind.PARAMETER && token.text().matches("\\$\\D.*")) {
        throw new WeirException(
            ErrorCode.BAD_REQUEST,
            "The notebook has no parameter " + token.text() + ".",
            "Add the parameter to the notebook. Its name starts with a letter and has only"
                + " letters, digits and underscores.");
      }
    }
  }

  /** Returns the request that runs this statement for a notebook. */
  public QueryRequest request(Caller caller, NotebookSpec spec, Origin origin) {
    return QueryRequest.of(caller, sql, origin)
        .withParameters(parameters)
        .withDefaultNamespace(spec.namespace())
        .withCluster(spec.computeClusterRef() == null ? null : spec.computeClusterRef().name())
        .withRowsMax(ROWS_MAX);
  }

  /**
   * Returns the statement with a literal in place of each parameter, so that it can run without the
   * notebook.
   */
  public String withLiterals() {
    return withLiterals(sql);
  }

  /** Like {@link #withLiterals()}, for a statement that contains this one. */
  public String withLiterals(String statement) {
    Map<String, String> literals = new HashMap<>();
    for (int i = 0; i < parameters.size(); i++) {
      literals.put("$" + (i + 1), literal(parameters.get(i)));
    }
    return EditedText.replaceTokens(statement, token -> literals.get(token.text()));
  }

  private static String literal(@Nullable Object value) {
    return switch (value) {
      case null -> "NULL";
      case Boolean truth -> truth ? "TRUE" : "FALSE";
      // The casts retain the type of the bound value, and prevent that ORDER BY and GROUP BY read a
      // number as a column position.
      case Long number -> "CAST(" + number + " AS BIGINT)";
      case BigDecimal number -> "(" + FilterLiterals.number(number) + ")";
      case LocalDate day -> "DATE " + SqlText.string(day.toString());
      case LocalDateTime time ->
          "TIMESTAMP " + SqlText.string(DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(time));
      case Instant time -> "TIMESTAMPTZ " + SqlText.string(time.toString());
      default -> SqlText.string(value.toString());
    };
  }

  private static boolean isTable(
      Function<QueryRequest, StatementDescription> describer,
      Caller caller,
      String namespace,
      String name) {
    try {
      Object unused =
          describer.apply(
              QueryRequest.of(
                      caller, "SELECT * FROM " + SqlText.name(name), Origin.of(Origin.Kind.SYSTEM))
                  .withDefaultNamespace(namespace));
      return true;
    } catch (WeirException e) {
      if (e.code().httpStatus() >= 500) {
        throw e;
      }
      return e.code() != ErrorCode.TABLE_NOT_FOUND && e.code() != ErrorCode.NAMESPACE_NOT_FOUND;
    }
  }

  private static void addRead(
      NotebookSpec spec,
      Cell reader,
      Predicate<String> isTable,
      Map<String, String> definitions,
      Map<String, String> reads) {
    for (String name : StatementText.tables(statement(reader))) {
      if (!definitions.containsKey(name)) {
        findEarlierCell(spec, reader, name)
            .filter(cell -> isMeant(spec, reader, name, cell, isTable))
            .ifPresent(
                cell -> {
                  addRead(spec, cell, isTable, definitions, reads);
                  definitions.put(name, StatementText.inOneLine(statement(cell)));
                  reads.put(cell.name(), statement(cell));
                });
      }
    }
  }

  /** Returns whether a name in {@code reader} means the earlier {@code cell}, and not a table. */
  private static boolean isMeant(
      NotebookSpec spec, Cell reader, String name, Cell cell, Predicate<String> isTable) {
    if (!isTable.test(name)) {
      return true;
    }
    // A cell that creates or fills a table is often named after it, and has no rows of its own.
    if (!MainKeyword.of(statement(cell)).isWordIn(QUERIES)) {
      return false;
    }
    throw new WeirException(
        ErrorCode.BAD_REQUEST,
        "The name %s in the cell '%s' is ambiguous: it is both the cell '%s' and a table or view."
            .formatted(name, reader.name(), cell.name()),
        "To read the table, write %s.%s. To read the cell, rename it and write its new name."
            .formatted(SqlText.name(spec.namespace()), SqlText.name(name)));
  }

  private static Optional<Cell> findEarlierCell(NotebookSpec spec, Cell reader, String name) {
    String cellName = name.replace('_', '-');
    for (Cell cell : spec.cells()) {
      if (cell.name().equals(reader.name())) {
        return Optional.empty();
      }
      if (cell.name().equals(cellName) && !statement(cell).isBlank()) {
        return Optional.of(cell);
      }
    }
    return Optional.empty();
  }

  private static String statement(Cell cell) {
    return cell.sql() == null ? "" : cell.sql();
  }

  /**
   * Replaces a named parameter such as {@code $name} with its positional form such as {@code $1}.
   * The result is padded to the original length, so that errors report the correct column number.
   * Other tokens are returned unchanged.
   */
  private static String toPositional(
      String token, List<Parameter> parameters, List<Parameter> used) {
    Optional<Parameter> parameter =
        parameters.stream().filter(each -> token.equalsIgnoreCase("$" + each.name())).findFirst();
    if (parameter.isEmpty()) {
      return token;
    }
    if (!used.contains(parameter.get())) {
      used.add(parameter.get());
    }
    String positional = "$" + (used.indexOf(parameter.get()) + 1);
    return positional + " ".repeat(Math.max(0, token.length() - positional.length()));
  }

  /**
   * Parses a parameter's default as its declared type. An invalid value stays a string, for the
   * engine to reject.
   */
  private static @Nullable Object value(Parameter parameter) {
    String text = parameter.initial();
    if (text == null) {
      return null;
    }
    try {
      return switch (parameter.type()) {
        case TEXT -> text;
        case BOOLEAN -> text.equals("true");
        case NUMBER -> number(new BigDecimal(text.strip()));
        case DATE -> LocalDate.parse(text.strip());
        case TIMESTAMP -> time(text.strip());
      };
    } catch (NumberFormatException | DateTimeException e) {
      return text;
    }
  }

  private static Object number(BigDecimal number) {
    long digits = (long) number.precision() - number.scale();
    return number.scale() <= 0 && digits <= 18 ? (Object) number.longValue() : number;
  }

  /**
   * Parses a timestamp as an instant if it has a UTC offset, and as a local date-time otherwise.
   */
  private static Object time(String text) {
    String iso = text.replace(' ', 'T');
    return iso.matches(".*(Z|[+-]\\d\\d(:?\\d\\d)?)$") && iso.indexOf('T') > 0
        ? OffsetDateTime.parse(iso).toInstant()
        : LocalDateTime.parse(iso);
  }
}
