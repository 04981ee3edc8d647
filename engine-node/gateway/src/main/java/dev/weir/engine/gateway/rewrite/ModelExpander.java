package dev.weir.engine.gateway.rewrite;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.model.ModelCatalog;
import dev.weir.contracts.model.SqlModel;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.model.ModelExpansion;
import dev.weir.engine.analyzer.model.ModelQueries;
import dev.weir.engine.analyzer.parse.ParsedQueryCache;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.sql.EditedText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Replaces the models in a request with SQL over their tables. Thread-safe. */
public final class ModelExpander {
  private final ModelCatalog models;
  private final ParsedQueryCache parser;
  private final StatementCache statements;
  private final SessionOpener sessions;
  private final int charsMax;

  public ModelExpander(
      ModelCatalog models,
      ParsedQueryCache parser,
      StatementCache statements,
      SessionOpener sessions,
      int charsMax) {
    this.models = models;
    this.parser = parser;
    this.statements = statements;
    this.sessions = sessions;
    this.charsMax = charsMax;
  }

  RewrittenRequest expand(RewrittenRequest current, QueryContext submitted) {
    String sql = current.sql();
    if (!ModelQueries.mayOccurIn(sql)) {
      return current;
    }
    QueryContext context = submitted.withRequest(current.request());
    Optional<Command> command = statements.findCommand(sql);
    List<String> texts = command.map(one -> ModelQueries.listIn(one, sql)).orElse(List.of(sql));
    if (current.trino() && !texts.isEmpty()) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "models cannot be queried on the Trino cluster " + context.request().cluster(),
          "Choose a DuckDB cluster.");
    }
    List<ParsedStatement> queries =
        texts.stream().map(text -> parser.parseAllowing(ModelExpansion.FUNCTIONS, text)).toList();
    Map<String, SqlModel> loaded = new HashMap<>();
    ModelExpansion expansion =
        ModelExpansion.of(
            sql,
            queries,
            name -> loaded.computeIfAbsent(name, key -> models.load(context.request(), key)),
            table -> listColumns(context, table));
    if (expansion.parts().isEmpty()) {
      return current;
    }
    requireSmall(expansion);
    boolean onlyModels = command.isEmpty() && queries.getFirst().tables().isEmpty();
    List<String> targets = loaded.keySet().stream().map(SqlModel::filterTarget).toList();
    RewrittenRequest expanded =
        current
            .withSettings(
                context
                    .request()
                    .withFilters(
                        context.request().filters().stream()
                            .filter(filter -> !targets.contains(filter.table()))
                            .toList())
                    .withCaller(findReader(context, expansion, onlyModels)))
            .edit(EditedText.of(sql, expansion.edits()));
    SequenceRequests.requireWritten(sql, expanded.sql());
    QueryContext reader = context.withRequest(expanded.request());
    return expanded.withExplanation(
        failure ->
            failure.code() == ErrorCode.COLUMN_NOT_FOUND
                ? expansion.explainMissingColumn(
                    failure, table -> listReadableColumns(reader, table))
                : failure);
  }

  private void requireSmall(ModelExpansion expansion) {
    if (expansion.edits().stream().mapToLong(edit -> edit.replacement().length()).sum()
        > charsMax - expansion.sql().length()) {
      throw new WeirException(
          ErrorCode.STATEMENT_TOO_LARGE,
          "with the definitions of its models, the statement is longer than " + charsMax + " bytes",
          "Use fewer measures and calculated columns in one statement.");
    }
  }

  /**
   * Returns the caller of the expanded statement. The authors of a model limit only what is read
   * through it, but a caller applies to the whole statement. If the statement reads or writes
   * anything else, the limits must therefore make no difference.
   */
  private Caller findReader(QueryContext context, ModelExpansion expansion, boolean onlyModels) {
    Set<Caller> readers =
        expansion.parts().stream().map(part -> part.model().reader()).collect(Collectors.toSet());
    if (onlyModels && readers.size() == 1) {
      return readers.iterator().next();
    }
    for (ModelExpansion.Part part : expansion.parts()) {
      Caller reader = part.model().reader();
      String sql = part.relation().sql();
      if (!reader.equals(context.caller())
          && !listPolicies(context, reader, sql)
              .equals(listPolicies(context, context.caller(), sql))) {
        throw new WeirException(
            ErrorCode.PERMISSION_DENIED,
            "unattended work reads the model '%s' with the row filters and masks of its authors, so the statement cannot also use other tables"
                .formatted(part.name()),
            "Query the model in a statement of its own, or have a user without these policies become its only author.");
      }
    }
    return context.caller();
  }

  private Set<List<?>> listPolicies(QueryContext context, Caller caller, String sql) {
    QueryContext other = context.withRequest(context.request().withCaller(caller));
    return sessions.resolve(other, sessions.parse(sql)).relations().values().stream()
        .map(
            relation ->
                List.of(
                    relation.name(),
                    relation.policy().toBuilder().clearPrivileges().clearHash().build()))
        .collect(Collectors.toSet());
  }

  private List<String> listColumns(QueryContext context, String table) {
    ParsedStatement query = sessions.parse("SELECT * FROM " + table);
    Resolution resolution = sessions.resolve(context, query);
    return resolution
        .find(query.references().getFirst(), context.defaultNamespace(), resolution.defaultPin())
        .columns();
  }

  private List<String> listReadableColumns(QueryContext context, String table) {
    try {
      return listColumns(context, table);
    } catch (WeirException unreadable) {
      return List.of();
    }
  }
}
