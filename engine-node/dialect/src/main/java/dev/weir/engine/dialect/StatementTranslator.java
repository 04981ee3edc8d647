package dev.weir.engine.dialect;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.Scopes;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.ConnectionCommand;
import dev.weir.engine.analyzer.command.StreamCommand;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.engine.analyzer.command.parse.CommandParser;
import dev.weir.engine.analyzer.parse.Dialect;
import dev.weir.engine.dialect.query.PostgresRewriter;
import dev.weir.engine.dialect.query.PostgresSyntax;
import dev.weir.sql.EditedText;
import dev.weir.sql.EditedText.Edit;
import dev.weir.sql.SqlLexer;
import dev.weir.sql.SqlText;
import dev.weir.sql.StatementPart;
import dev.weir.sql.Token;
import dev.weir.sql.TokenCursor;
import dev.weir.sql.TokenSpan;
import dev.weir.sql.TranslatedSql;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Translates a statement from PostgreSQL's dialect to DuckDB's. A query goes to {@link
 * PostgresRewriter} as a whole. In a command, each part that {@link CommandParser} reports is
 * translated in place, so a new statement needs no code here. Thread-safe.
 */
public final class StatementTranslator {
  private final PostgresRewriter rewriter;

  public StatementTranslator(PostgresRewriter rewriter) {
    this.rewriter = rewriter;
  }

  /**
   * Translates a statement. The result must not be translated again.
   *
   * @throws WeirException if a command is malformed, or a construct cannot be given PostgreSQL's
   *     meaning. A malformed query is returned for the parser to report.
   */
  public TranslatedStatement translate(String sql) {
    return translate(sql, WrittenCommand.parse(sql));
  }

  /**
   * Like {@link #translate(String)}, for a statement that the command parser has read.
   *
   * @param written null for a query
   */
  public TranslatedStatement translate(String sql, @Nullable WrittenCommand written) {
    Optional<Edit> locking = LockingClause.find(sql);
    SequencedSet<String> warnings = new LinkedHashSet<>();
    EditedText edited =
        switch (written == null ? null : written.command()) {
          case null -> translateQuery(sql, locking, warnings);
          case TableCommand.CreateTableAs create
              when !sql.startsWith(create.query().text(), create.query().offset()) -> {
            TranslatedStatement created = translate(selectIntoAsCreate(sql));
            warnings.addAll(created.warnings());
            yield replaced(sql, created.sql());
          }
          case ConnectionCommand _, StreamCommand _ -> EditedText.of(sql, List.of());
          default -> translateCommand(written, warnings);
        };
    locking.ifPresent(_ -> warnings.addFirst(LockingClause.WARNING));
    boolean evaluatesQuery =
        written == null || written.command().descriptor().execution().queryOnTrino();
    return new TranslatedStatement(edited, List.copyOf(warnings), evaluatesQuery);
  }

  /** Returns the levels of the name that a command's table has in its translation. */
  static List<String> translateTarget(WrittenCommand written) {
    StatementPart target =
        written.parts().stream()
            .filter(part -> part.kind() == StatementPart.Kind.TARGET)
            .findFirst()
            .orElseThrow();
    String name = written.sql().substring(target.start(), target.end());
    return new TokenCursor(translateNames(name)).levels("the name of the table");
  }

  private static String translateNames(String sql) {
    return EditedText.of(fold(sql), names(sql)).text();
  }

  private EditedText translateQuery(String sql, Optional<Edit> locking, Set<String> warnings) {
    List<Edit> edits = Stream.concat(names(sql).stream(), locking.stream()).toList();
    EditedText named = EditedText.of(sql, edits);
    String rewritten = rewriter.reportingTo(warnings::add).rewriteQuery(named.text());
    return rewritten.equals(named.text()) ? named : replaced(sql, rewritten);
  }

  private static EditedText replaced(String sql, String translated) {
    return EditedText.of(sql, List.of(new Edit(0, sql.length(), translated)));
  }

  /** The query of {@code SELECT … INTO} surrounds the name, so it cannot be replaced in place. */
  private static String selectIntoAsCreate(String sql) {
    var create = (TableCommand.CreateTableAs) CommandParser.parse(fold(sql)).orElseThrow();
    List<String> namespace = List.of(create.table().namespace().levels());
    boolean temporary = Scopes.isTemporary(namespace);
    String name =
        Stream.concat(
                temporary ? Stream.empty() : namespace.stream(), Stream.of(create.table().name()))
            .map(SqlText::name)
            .collect(Collectors.joining("."));
    return "CREATE "
        + (temporary ? "TEMP " : "")
        + "TABLE "
        + name
        + " AS "
        + create.query().text();
  }

  private EditedText translateCommand(WrittenCommand written, Set<String> warnings) {
    String sql = written.sql();
    Command command = written.command();
    ColumnSizes sizes = new ColumnSizes(command);
    String folded = fold(sql);
    FragmentRewriter fragments = new FragmentRewriter(rewriter.reportingTo(warnings::add), command);
    Deque<Edit> pending =
        new ArrayDeque<>(
            Stream.of(names(folded), numberParameters(folded), decodeUnicode(folded))
                .flatMap(List::stream)
                .sorted(Comparator.comparingInt(Edit::start))
                .toList());
    List<Edit> edits = new ArrayList<>();
    for (StatementPart part : written.parts()) {
      edits.addAll(takeBefore(part.start(), pending));
      List<Edit> inside = takeBefore(part.end(), pending);
      String text = apply(inside, folded, part);
      String translated =
          switch (part.kind()) {
            case TYPE -> sizes.rewrite(PostgresRewriter.rewriteType(text));
            case TARGET -> text;
            case NAMESPACE -> inside.isEmpty() ? mapNamespace(text) : text;
            case FRAGMENT ->
                translateFragment(sql.substring(part.start(), part.end()), text, part, fragments);
          };
      // Small edits retain the positions of a syntax error, after which the text is unchanged.
      edits.addAll(
          translated.equals(text)
              ? inside
              : List.of(new Edit(part.start(), part.end(), " " + translated + " ")));
    }
    if (fragments.isStored() && !warnings.isEmpty()) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "the definition may give other values than in PostgreSQL, and its users would get no warning",
          String.join(" ", warnings));
    }
    warnings.addAll(sizes.warnings());
    edits.addAll(pending);
    return EditedText.of(folded, edits);
  }

  private static String translateFragment(
      String written, String text, StatementPart part, FragmentRewriter fragments) {
    if (!fragments.isStored()) {
      return fragments.rewrite(text, part.start());
    }
    // SHOW CREATE prints the stored form, which must mean the same when it is run again.
    String source = TranslatedSql.written(written);
    if (!source.equals(written)) {
      String named = translateNames(source);
      if (TranslatedSql.of(source, fragments.rewrite(named, part.start())).equals(written)) {
        return written;
      }
    }
    String rewritten = fragments.rewrite(text, part.start());
    return rewritten.equals(text) ? text : TranslatedSql.of(written, rewritten);
  }

  private static String mapNamespace(String name) {
    Edit edit = CatalogNames.mapNamespace(new SqlLexer(name).next());
    return edit == null ? name : EditedText.of(name, List.of(edit)).text();
  }

  private static List<Edit> names(String sql) {
    return Dialect.mentions(sql, "public") || Dialect.mentions(sql, "postgres")
        ? CatalogNames.map(TokenSpan.of(sql))
        : List.of();
  }

  /** A rewrite can repeat or reorder its operands, so each {@code ?} needs its number first. */
  private static List<Edit> numberParameters(String sql) {
    List<Edit> edits = new ArrayList<>();
    if (sql.indexOf('?') >= 0) {
      TokenSpan tokens = TokenSpan.of(sql);
      IntStream.range(0, tokens.size())
          .filter(i -> !PostgresSyntax.isExistence(tokens, i))
          .mapToObj(tokens::get)
          .filter(token -> token.kind() == Token.Kind.PARAMETER && token.length() == 1)
          .forEach(token -> edits.add(new Edit(token, "$" + (edits.size() + 1))));
    }
    return edits;
  }

  /** Plain literals bypass the rewriter, which would decode their escapes. */
  private static List<Edit> decodeUnicode(String sql) {
    List<Edit> edits = new ArrayList<>();
    if (sql.indexOf('\\') >= 0) {
      SqlLexer.stream(sql)
          .forEach(
              token -> {
                String decoded = PostgresSyntax.decodeUnicode(token);
                if (decoded != null && !decoded.equals(token.text())) {
                  edits.add(new Edit(token, decoded));
                }
              });
    }
    return edits;
  }

  /** Folds the ASCII letters of unquoted words, as PostgreSQL does. No offset changes. */
  private static String fold(String sql) {
    char[] characters = sql.toCharArray();
    SqlLexer lexer = new SqlLexer(sql);
    for (Token token = lexer.next(); token.kind() != Token.Kind.END; token = lexer.next()) {
      for (int i = token.start(); token.kind() == Token.Kind.WORD && i < token.end(); i++) {
        if (characters[i] >= 'A' && characters[i] <= 'Z') {
          characters[i] = Character.toLowerCase(characters[i]);
        }
      }
    }
    return new String(characters);
  }

  private static List<Edit> takeBefore(int offset, Deque<Edit> edits) {
    List<Edit> taken = new ArrayList<>();
    while (!edits.isEmpty() && edits.getFirst().start() < offset) {
      taken.add(edits.removeFirst());
    }
    return taken;
  }

  private static String apply(List<Edit> edits, String sql, StatementPart part) {
    int start = part.start();
    return EditedText.of(
            sql.substring(start, part.end()),
            edits.stream()
                .map(edit -> new Edit(edit.start() - start, edit.end() - start, edit.replacement()))
                .toList())
        .text();
  }
}
