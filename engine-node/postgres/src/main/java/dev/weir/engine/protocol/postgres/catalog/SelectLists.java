package dev.weir.engine.protocol.postgres.catalog;

import dev.weir.sql.SqlText;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Gives result columns without an alias the names that PostgreSQL gives them. Stateless. */
final class SelectLists {
  private static final Set<String> ENDS =
      QueryTranslator.words(
          "except fetch from group having intersect limit offset order union where window ;");

  private SelectLists() {}

  /** Labels every select list among the terms of one nesting level. */
  static List<Term> label(List<Term> terms) {
    List<Term> result = new ArrayList<>();
    int position = 0;
    while (position < terms.size()) {
      if (!terms.get(position).is("select")) {
        result.add(terms.get(position++));
        continue;
      }
      int start = listStart(terms, position);
      int end = start;
      while (end < terms.size() && !endsList(terms, end)) {
        end++;
      }
      result.addAll(terms.subList(position, start));
      for (List<Term> item : Term.split(terms.subList(start, end), ",")) {
        result.addAll(labelled(item));
        result.add(Term.of(Term.Kind.SYMBOL, ","));
      }
      result.removeLast();
      position = end;
    }
    return result;
  }

  /** Returns the column name of parenthesized terms, which may be a labelled subquery. */
  static String labelOf(List<Term> terms) {
    if (terms.isEmpty() || !terms.getFirst().is("select")) {
      return terms.size() == 1 ? terms.getFirst().label() : Term.UNNAMED;
    }
    int end = 1;
    while (end < terms.size() && !endsList(terms, end)) {
      end++;
    }
    return terms.get(end - 1).label();
  }

  /** Skips SELECT, ALL, DISTINCT and DISTINCT ON with its list. */
  private static int listStart(List<Term> terms, int select) {
    int start = select + 1;
    if (start < terms.size() && (terms.get(start).is("distinct") || terms.get(start).is("all"))) {
      start++;
    }
    return start + 1 < terms.size() && terms.get(start).is("on") ? start + 2 : start;
  }

  private static boolean endsList(List<Term> terms, int position) {
    Term term = terms.get(position);
    return !term.isOperand()
        && ENDS.contains(term.sql())
        && !(term.is("from") && terms.get(position - 1).is("distinct"));
  }

  private static List<Term> labelled(List<Term> item) {
    int size = item.size();
    if (size == 0) {
      return List.of(Term.of(Term.Kind.EXPRESSION, ""));
    }
    Term first = item.getFirst();
    if (size == 1 && (first.kind() == Term.Kind.NAME || !first.isOperand())) {
      return item;
    }
    boolean explicit = size > 2 && item.get(size - 2).is("as");
    boolean bare =
        size > 1 && item.getLast().kind() == Term.Kind.NAME && item.get(size - 2).isOperand();
    List<Term> result = new ArrayList<>(item);
    if (size - (explicit ? 2 : bare ? 1 : 0) == 1) {
      result.set(0, first.asPrinted());
    }
    if (!explicit && !bare) {
      String label = size == 1 ? first.label() : Term.UNNAMED;
      result.add(Term.of(Term.Kind.KEYWORD, "as"));
      result.add(Term.name(SqlText.name(label), label));
    }
    return result;
  }
}
