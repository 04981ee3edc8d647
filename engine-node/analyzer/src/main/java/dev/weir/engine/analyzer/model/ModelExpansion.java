package dev.weir.engine.analyzer.model;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.model.SqlModel;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Query;
import dev.weir.sql.EditedText;
import dev.weir.sql.SqlText;
import dev.weir.sql.TokenSpan;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A statement in which each {@code MODEL('name')} is a subquery, and each {@code MEASURE(name)} an
 * aggregate of its rows. Immutable.
 *
 * @param sql the statement as the user wrote it
 */
public record ModelExpansion(String sql, List<Part> parts) {
  /** The functions that a statement may call before it is expanded. */
  public static final List<String> FUNCTIONS = List.of("model", "measure");

  private static final int NAMES_MAX = 100;

  /**
   * One use of a model.
   *
   * @param names the names in its SELECT that may be fields
   * @param edits the edits of the statement that it needs
   */
  public record Part(
      String name,
      SqlModel model,
      List<String> names,
      SqlModel.Relation relation,
      List<EditedText.Edit> edits) {}

  /**
   * Expands the queries of a statement.
   *
   * @param queries parsed with the positions of the statement
   * @param columns returns the column names of the table with this quoted name
   * @throws WeirException STATEMENT_NOT_SUPPORTED for a measure that could be counted wrongly, or
   *     the error of a model; each with its position
   */
  public static ModelExpansion of(
      String sql,
      List<ParsedStatement> queries,
      Function<String, SqlModel> models,
      Function<String, List<String>> columns) {
    List<Part> parts = new ArrayList<>();
    for (ParsedStatement query : queries) {
      QueryText text = new QueryText(query);
      TokenSpan command = findCommandAround(query, sql);
      for (FromItem.TableFunction item : query.root().findAll(FromItem.TableFunction.class)) {
        if (isModel(item)) {
          String name = nameOf(item, text);
          ModelUse use = new ModelUse(text, item, name, load(models, name, item, text), command);
          query.root().findAll(Expr.Call.class).stream()
              .filter(ModelUse::isMeasure)
              .forEach(call -> requireModelAlone(call, text));
          parts.add(use.expand(columns));
        }
      }
    }
    return new ModelExpansion(sql, parts);
  }

  /** Returns the tokens of a command around its subquery; none for any other query. */
  private static TokenSpan findCommandAround(ParsedStatement query, String sql) {
    String padded = query.sql();
    String before = sql.substring(0, padded.length() - padded.stripLeading().length());
    TokenSpan head = TokenSpan.of(before);
    return TokenSpan.of(
        head.is(head.size() - 1, "(") ? before + sql.substring(padded.length()) : "");
  }

  private static boolean isModel(FromItem item) {
    return item instanceof FromItem.TableFunction function
        && function.call().name().equals("model");
  }

  private static String nameOf(FromItem.TableFunction item, QueryText text) {
    List<Expr> arguments = item.call().arguments();
    if (arguments.size() == 1
        && arguments.getFirst() instanceof Expr.Literal name
        && name.kind() == Expr.LiteralKind.STRING
        && !item.withOrdinality()) {
      return name.text();
    }
    throw text.refuse(item, "MODEL takes the name of a model as a string", "Write MODEL('name').");
  }

  private static SqlModel load(
      Function<String, SqlModel> models, String name, FromItem item, QueryText text) {
    try {
      return models.apply(name);
    } catch (WeirException e) {
      throw text.at(item, e);
    }
  }

  /** A join could repeat the model's rows, and a subquery could have changed them. */
  private static void requireModelAlone(Expr.Call measure, QueryText text) {
    Query.Select select = ModelUse.findSelect(measure);
    if (select == null || !isModel(select.from()) || !select.from().columnAliases().isEmpty()) {
      throw text.refuse(
          measure,
          "MEASURE needs a SELECT whose FROM clause is one model and nothing else",
          "Compute the measure in a subquery or WITH clause over MODEL('name') alone, and join or filter its result. To restrict the model's rows by another table, use IN or EXISTS.");
    }
  }

  /** Lists the edits. Two models can rewrite the same joined field. */
  public List<EditedText.Edit> edits() {
    return parts.stream().flatMap(part -> part.edits().stream()).distinct().toList();
  }

  /**
   * Lists the models' measures and fields in place of DuckDB's suggestions, which know only the
   * fields that the statement uses.
   */
  public WeirException explainMissingColumn(
      WeirException failure, Function<String, List<String>> columns) {
    String message = String.valueOf(failure.getMessage());
    Set<String> hints = new LinkedHashSet<>();
    for (Part part : parts) {
      SqlModel model = part.model();
      List<String> fields = model.listFields(columns, true);
      for (String name : part.names()) {
        // DuckDB would report a joined field in terms of the generated SQL.
        if (name.contains(".")
            && model.hasJoin(name.substring(0, name.indexOf('.')))
            && fields.stream().noneMatch(name::equalsIgnoreCase)) {
          message = "the model '" + part.name() + "' has no field " + SqlText.name(name);
        }
      }
      hints.add(
          "The model '%s' has the measures %s, and the fields %s."
              .formatted(
                  part.name(),
                  join(model.listMeasures(), name -> "MEASURE(" + name + ")"),
                  join(model.listFields(columns, false), SqlText::readable)));
    }
    return new WeirException(
        failure.code(), message, String.join(" ", hints), failure.position(), failure);
  }

  private static String join(List<String> names, Function<String, String> format) {
    String shown = names.stream().limit(NAMES_MAX).map(format).collect(Collectors.joining(", "));
    return names.isEmpty()
        ? "(none)"
        : shown + (names.size() > NAMES_MAX ? " and " + (names.size() - NAMES_MAX) + " more" : "");
  }
}
