package dev.weir.engine.write.dml;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.command.DataCommand;
import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.engine.analyzer.parse.FunctionPolicy;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.sql.SqlText;
import dev.weir.sql.Token;
import dev.weir.sql.TokenSpan;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The source of a MERGE. The MERGE's query joins it once for each kind of WHEN clause, so it is
 * materialized where possible: all joins then see the same rows. Immutable.
 *
 * @param text the source as written
 * @param alias the name that qualifies the source's columns; null for a join, which has several
 * @param materialized false if the statement refers to names that materializing would hide
 */
record MergeSource(SqlSlice text, @Nullable String alias, boolean materialized) {
  private static final String NAME = "weir_source";

  /** DuckDB's name for a subquery without an alias. */
  private static final String UNNAMED = "unnamed_subquery";

  private static final List<String> NOT_ALIASES =
      List.of("AT", "OF", "TABLESAMPLE", "USING", "WITH", "PIVOT", "UNPIVOT");

  /**
   * @throws WeirException STATEMENT_NOT_SUPPORTED for a join that may return other rows each time
   */
  static MergeSource of(DataCommand.Merge merge) {
    SqlSlice text = merge.source();
    if (isJoin(text)) {
      requireRepeatable(text);
      return new MergeSource(text, null, false);
    }
    List<Token> tokens = text.outerTokens();
    String alias = findAlias(tokens);
    if (alias != null) {
      return new MergeSource(text, alias, true);
    }
    if (tokens.getFirst().isSymbol('(') || tokens.getFirst().isWord("VALUES")) {
      return new MergeSource(text, UNNAMED, true);
    }
    int last = nameEnd(tokens) - 1;
    String name = tokens.get(last).value();
    boolean plain = last == tokens.size() - 1;
    boolean namesake = merge.alias() == null && merge.table().name().equalsIgnoreCase(name);
    return new MergeSource(text, name, !plain || !(namesake || isQualified(name, text)));
  }

  private static boolean isJoin(SqlSlice text) {
    List<Token> tokens = text.outerTokens();
    if (tokens.stream().anyMatch(token -> token.isWord("JOIN"))) {
      return true;
    }
    if (tokens.size() > 1 || !tokens.getFirst().isSymbol('(')) {
      return false;
    }
    SqlSlice inner = text.subSlice(1, text.text().length() - 1);
    return inner.outerTokens().stream()
            .noneMatch(token -> token.isWord("FROM") || token.isWord("PIVOT"))
        && inner.outerTokens().stream().anyMatch(token -> token.isWord("JOIN"));
  }

  private static void requireRepeatable(SqlSlice text) {
    TokenSpan tokens = TokenSpan.of(text.text());
    for (int i = 0; i + 1 < tokens.size(); i++) {
      Token token = tokens.get(i);
      boolean call = token.isName() && tokens.get(i + 1).isSymbol('(');
      if ((call && FunctionPolicy.standard().isVolatile(token.value()))
          || token.isWord("TABLESAMPLE")
          || (token.isWord("USING") && tokens.get(i + 1).isWord("SAMPLE"))) {
        throw needsSubquery(text, "cannot use " + token.text());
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

  /** Returns the index after the leading dotted name; 1 if the source starts with a parenthesis. */
  private static int nameEnd(List<Token> tokens) {
    int at = 1;
    while (at + 1 < tokens.size() && tokens.get(at).isSymbol('.')) {
      at += 2;
    }
    return at;
  }

  private static @Nullable String findAlias(List<Token> tokens) {
    for (int at = nameEnd(tokens); at < tokens.size(); at++) {
      Token token = tokens.get(at);
      boolean keyword =
          NOT_ALIASES.stream().anyMatch(token::isWord)
              || token.isWord("AS")
              || token.isWord("ORDINALITY")
              || (token.isWord("TIMESTAMP") && tokens.get(at - 1).isWord("OF"));
      if (token.isWord("TABLESAMPLE") || token.isWord("USING")) {
        break;
      }
      if (token.isName() && !keyword) {
        return token.value();
      }
    }
    return null;
  }

  /** Returns whether the statement has a column such as {@code namespace.name.column}. */
  private static boolean isQualified(String name, SqlSlice text) {
    TokenSpan tokens = TokenSpan.of(text.statement().sql());
    return IntStream.range(1, tokens.size() - 1)
        .anyMatch(
            i ->
                tokens.get(i - 1).isSymbol('.')
                    && tokens.get(i + 1).isSymbol('.')
                    && tokens.get(i).value().equalsIgnoreCase(name));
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

  /** Implements {@link BareParameters#of} for a source that is a subquery or a VALUES list. */
  Map<Integer, Integer> bareParameters() {
    if (alias == null || text.parameters().isEmpty()) {
      return Map.of();
    }
    List<Token> tokens = text.outerTokens();
    if (!tokens.getFirst().isSymbol('(')) {
      return tokens.getFirst().isWord("VALUES") ? BareParameters.of(text) : Map.of();
    }
    return BareParameters.of(
        text.subSlice(1, tokens.size() > 1 ? tokens.get(1).start() : text.text().length()));
  }

  /** Returns the SQL for one of the {@link #columns}. */
  String column(String name) {
    String qualifier = materialized ? SqlText.name(Objects.requireNonNull(alias)) : text.text();
    return qualifier + "." + SqlText.name(name);
  }
}
