package dev.weir.sql;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds and renames the identifiers of a SQL expression that can refer to columns. In a subquery,
 * only those after {@link PolicySubqueries#ROW} can. Stateless.
 */
public final class ColumnReferences {
  private static final List<String> RESERVED =
      List.of(
          "AND", "AS", "CASE", "ELSE", "END", "FALSE", "FROM", "IN", "IS", "LIKE", "NOT", "NULL",
          "OR", "THEN", "TRUE", "WHEN");

  private ColumnReferences() {}

  /** Returns the identifiers in lowercase. They can include keywords and names of struct fields. */
  public static Set<String> of(String expression) {
    Set<String> names = new TreeSet<>();
    TokenSpan tokens = TokenSpan.of(expression);
    find(tokens).forEach(i -> names.add(fold(tokens.get(i).value())));
    return names;
  }

  /** Like {@link #of}, without the names that follow a dot. */
  public static Set<String> unqualified(String expression) {
    TokenSpan tokens = TokenSpan.of(expression);
    return find(tokens)
        .filter(i -> !tokens.is(i - 1, "."))
        .mapToObj(i -> fold(tokens.get(i).value()))
        .collect(Collectors.toSet());
  }

  /** Replaces column names, all at once. The keys of {@code newNames} are lowercase. */
  public static String rename(String expression, Map<String, String> newNames) {
    TokenSpan tokens = TokenSpan.of(expression);
    List<EditedText.Edit> edits = new ArrayList<>();
    for (int i : find(tokens).toArray()) {
      String name = newNames.get(fold(tokens.get(i).value()));
      boolean structField = tokens.is(i - 1, ".") && !tokens.is(i - 2, PolicySubqueries.ROW);
      if (name != null && !structField && !tokens.get(i).isNamed(name)) {
        edits.add(new EditedText.Edit(tokens.get(i), SqlText.name(name)));
      }
    }
    return EditedText.of(expression, edits).text();
  }

  /** Returns whether a name occurs as a word, even in a string, which can select a struct field. */
  public static boolean mentions(String expression, String name) {
    String word = Pattern.quote(fold(name).replaceAll("['\" ]+", " ").strip());
    return Pattern.compile("(?<!\\w)" + word + "(?!\\w)")
        .matcher(fold(expression).replaceAll("['\" ]+", " "))
        .find();
  }

  /** Returns the form in which column names are compared. */
  public static String fold(String name) {
    return name.toLowerCase(Locale.ROOT);
  }

  private static IntStream find(TokenSpan tokens) {
    BitSet nested = new BitSet();
    for (int i = 0; i < tokens.size(); i++) {
      if (PolicySubqueries.opensQuery(tokens, i)) {
        nested.set(i, tokens.after(i));
      }
    }
    return IntStream.range(0, tokens.size())
        .filter(i -> !nested.get(i) || tokens.is(i - 2, PolicySubqueries.ROW, "."))
        .filter(i -> tokens.get(i).isName() && !tokens.get(i).isWordIn(RESERVED))
        .filter(i -> !followsFunctionOrType(tokens.at(i + 1)))
        .filter(
            i ->
                IntStream.rangeClosed(i - 2, i)
                    .noneMatch(at -> tokens.is(at, "AT", "TIME", "ZONE")))
        .filter(i -> i < 2 || !precedeTypeOrUnit(tokens.get(i - 2), tokens.get(i - 1)));
  }

  private static boolean followsFunctionOrType(Token next) {
    return next.isSymbol('(') || next.kind() == Token.Kind.STRING;
  }

  private static boolean precedeTypeOrUnit(Token first, Token second) {
    return second.isWord("AS")
        || second.kind() == Token.Kind.NUMBER
        || second.kind() == Token.Kind.STRING
        || (first.isSymbol(':') && second.isSymbol(':'))
        || (first.isWord("EXTRACT") && second.isSymbol('('));
  }
}
