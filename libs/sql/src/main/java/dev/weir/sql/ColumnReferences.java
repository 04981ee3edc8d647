package dev.weir.sql;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Finds and renames the identifiers of a SQL expression that can refer to columns. Stateless. */
public final class ColumnReferences {
  private static final List<String> RESERVED =
      List.of(
          "AND", "AS", "CASE", "ELSE", "END", "FALSE", "FROM", "IN", "IS", "LIKE", "NOT", "NULL",
          "OR", "THEN", "TRUE", "WHEN");

  private ColumnReferences() {}

  /** Returns the identifiers in lowercase. They can include keywords and names of struct fields. */
  public static Set<String> of(String expression) {
    Set<String> names = new TreeSet<>();
    find(expression).forEach(token -> names.add(fold(token.value())));
    return names;
  }

  /** Replaces column names, all at once. The keys of {@code newNames} are lowercase. */
  public static String rename(String expression, Map<String, String> newNames) {
    StringBuilder renamed = new StringBuilder(expression);
    for (Token token : find(expression).reversed()) {
      String name = newNames.get(fold(token.value()));
      boolean structField = expression.substring(0, token.start()).stripTrailing().endsWith(".");
      if (name != null && !structField && !name.equalsIgnoreCase(token.value())) {
        renamed.replace(token.start(), token.end(), SqlText.name(name));
      }
    }
    return renamed.toString();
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

  private static List<Token> find(String expression) {
    List<Token> tokens = SqlLexer.tokenize(expression);
    return IntStream.range(0, tokens.size())
        .filter(i -> tokens.get(i).isName() && RESERVED.stream().noneMatch(tokens.get(i)::isWord))
        .filter(i -> i + 1 == tokens.size() || !followsFunctionOrType(tokens.get(i + 1)))
        .filter(i -> i < 2 || !precedeTypeOrUnit(tokens.get(i - 2), tokens.get(i - 1)))
        .mapToObj(tokens::get)
        .toList();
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
