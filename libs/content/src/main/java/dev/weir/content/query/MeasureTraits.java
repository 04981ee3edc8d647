package dev.weir.content.query;

import dev.weir.crds.chart.FormatKind;
import dev.weir.crds.chart.ValueFormat;
import dev.weir.crds.model.MeasureRatio;
import dev.weir.crds.model.ModelField;
import dev.weir.crds.model.ModelMeasure;
import dev.weir.crds.query.Aggregate;
import dev.weir.crds.query.QueryMeasure;
import dev.weir.sql.SqlText;
import dev.weir.sql.Token;
import dev.weir.sql.TokenSpan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Derives from the definition of a measure whether it is 0 without rows, and its display format.
 * Use one instance per statement.
 */
public final class MeasureTraits {
  private static final Set<String> NULL_FUNCTIONS = Set.of("coalesce", "ifnull", "nullif");
  private static final Set<String> LOGARITHMS = Set.of("ln", "log", "log2", "log10");
  private static final Set<String> UNGUARDED = Set.of("nullif", "case");
  private static final Set<String> BEFORE_OPERAND = Set.of("when", "then", "else");
  private static final Set<FormatKind> QUANTITIES =
      Set.of(FormatKind.MONEY, FormatKind.BYTES, FormatKind.DURATION);

  private final QuerySource source;
  private final Map<Integer, Boolean> additive = new HashMap<>();
  private final Map<Integer, Optional<ValueFormat>> formats = new HashMap<>();

  public MeasureTraits(QuerySource source) {
    this.source = source;
  }

  /** Returns whether a measure is a count, a sum, or a linear combination of them. */
  boolean isAdditive(QueryMeasure measure) {
    return measure.aggregate() != null
        ? isAdditive(measure.aggregate())
        : isAdditive(source.indexOfMeasure(measure.measure()));
  }

  private static boolean isAdditive(Aggregate aggregate) {
    return aggregate == Aggregate.SUM
        || aggregate == Aggregate.COUNT
        || aggregate == Aggregate.COUNT_DISTINCT;
  }

  private boolean isAdditive(int index) {
    if (!additive.containsKey(index)) {
      Aggregate aggregate = source.measures().get(index).aggregate();
      additive.put(
          index,
          aggregate != null
              ? isAdditive(aggregate)
              : listTerms(index)
                  .filter(terms -> terms.stream().allMatch(this::isAdditive))
                  .isPresent());
    }
    return additive.get(index);
  }

  /** Lists the measures that an expression scales, adds and subtracts; empty if it does more. */
  private Optional<List<Integer>> listTerms(int index) {
    TokenSpan tokens = TokenSpan.of(expression(index));
    List<Integer> terms = new ArrayList<>();
    for (int i = 0; i < tokens.size(); i++) {
      Token token = tokens.get(i);
      boolean afterNumber = tokens.at(i - 1).kind() == Token.Kind.NUMBER;
      boolean beforeNumber = tokens.at(i + 1).kind() == Token.Kind.NUMBER;
      boolean scales =
          token.kind() == Token.Kind.NUMBER
              ? tokens.at(i - 1).isSymbolIn("*/") || tokens.is(i + 1, "*")
              : (token.isSymbolIn("*/") && beforeNumber) || (token.isSymbol('*') && afterNumber);
      int operand = findOperand(tokens, i, index);
      if (operand >= 0) {
        terms.add(operand);
      } else if (!scales && !token.isSymbolIn("+-()")) {
        return Optional.empty();
      }
    }
    return terms.isEmpty() ? Optional.empty() : Optional.of(terms);
  }

  /**
   * Returns the expression of a ratio or expression measure, in which a sum without rows counts as
   * 0, so that {@code paid - void} has a value without void rows. An operand stays NULL where the
   * author handles NULL, and where 0 would be a divisor or have no logarithm.
   */
  String expressionWithZeros(int index) {
    String text = expression(index);
    TokenSpan tokens = TokenSpan.of(text);
    if (!tokens.isBalanced() || tokens.containsWord(LOGARITHMS)) {
      return text;
    }
    boolean adds = tokens.stream().anyMatch(token -> token.isSymbolIn("+-"));
    TreeMap<Integer, String> insertions = new TreeMap<>();
    for (int i = 0; i < tokens.size(); i++) {
      int operand = findOperand(tokens, i, index);
      boolean divisor = tokens.at(tokens.at(i - 1).isSymbol('-') ? i - 2 : i - 1).isSymbolIn("/%");
      int open = tokens.get(i).isName() && !tokens.get(i).isWordIn(UNGUARDED) ? i + 1 : i;
      if (divisor && tokens.is(open, "(")) {
        wrap(insertions, "nullif", tokens.get(i), tokens.get(tokens.closing(open)));
      } else if (divisor && operand >= 0 && source.measures().get(operand).aggregate() == null) {
        wrap(insertions, "nullif", tokens.get(i), tokens.get(i));
      } else if (operand >= 0 && !divisor && !handlesNull(tokens, i) && needsZero(operand, adds)) {
        wrap(insertions, "coalesce", tokens.get(i), tokens.get(i));
      }
    }
    StringBuilder result = new StringBuilder(text);
    insertions.descendingMap().forEach((offset, inserted) -> result.insert((int) offset, inserted));
    return result.toString();
  }

  private static void wrap(
      Map<Integer, String> insertions, String function, Token first, Token last) {
    insertions.merge(first.start(), " " + function + "(", String::concat);
    insertions.merge(last.end(), ", 0)", String::concat);
  }

  private static boolean handlesNull(TokenSpan tokens, int index) {
    return tokens.at(index + 1).isWord("is")
        || (tokens.at(index - 2).isWordIn(NULL_FUNCTIONS) && tokens.is(index + 1, ","));
  }

  private boolean needsZero(int operand, boolean added) {
    ModelMeasure measure = source.measures().get(operand);
    return isAdditive(operand)
        && (measure.aggregate() == Aggregate.SUM
            ? added || !measure.filters().isEmpty()
            : measure.aggregate() == null && added);
  }

  /** Returns the earlier measure that a token names, or -1. */
  private int findOperand(TokenSpan tokens, int token, int owner) {
    Token before = tokens.at(token - 1);
    boolean operand =
        tokens.get(token).isName()
            && (token == 0 || before.isSymbolIn("+-*/%(,<>=") || before.isWordIn(BEFORE_OPERAND))
            && !tokens.is(token - 2, "extract", "(")
            && !tokens.at(token + 1).isSymbolIn("(.")
            && tokens.at(token + 1).kind() != Token.Kind.STRING;
    int index = operand ? source.indexOfMeasure(tokens.get(token).value()) : -1;
    return index < owner ? index : -1;
  }

  private String expression(int index) {
    ModelMeasure measure = source.measures().get(index);
    MeasureRatio ratio = measure.ratio();
    return ratio == null
        ? Objects.requireNonNull(measure.expression())
        : "%s / nullif(%s, 0)"
            .formatted(SqlText.name(ratio.numerator()), SqlText.name(ratio.denominator()));
  }

  /** Returns the format of a measure of a query, without regard to its calculation. */
  Optional<ValueFormat> findFormat(QueryMeasure measure) {
    return measure.aggregate() != null
        ? findFormat(measure.aggregate(), measure.field())
        : findFormat(source.indexOfMeasure(measure.measure()));
  }

  /** Returns the declared or inferred format of the model's measure at a position. */
  public Optional<ValueFormat> findFormat(int index) {
    if (!formats.containsKey(index)) {
      ModelMeasure measure = source.measures().get(index);
      formats.put(
          index,
          Optional.ofNullable(measure.format())
              .or(
                  () ->
                      measure.aggregate() != null
                          ? findFormat(measure.aggregate(), measure.field())
                          : inferFormat(index)));
    }
    return formats.get(index);
  }

  private Optional<ValueFormat> findFormat(Aggregate aggregate, @Nullable String field) {
    boolean counts = aggregate == Aggregate.COUNT || aggregate == Aggregate.COUNT_DISTINCT;
    boolean selects = aggregate == Aggregate.MIN || aggregate == Aggregate.MAX;
    return field == null || counts
        ? Optional.empty()
        : source
            .findField(field)
            .map(ModelField::format)
            .filter(
                format ->
                    selects
                        || (format.kind() != FormatKind.IDENTIFIER
                            && format.kind() != FormatKind.DATE));
  }

  /** Terms of one format keep it. Money per order is money, but money per money is a number. */
  private Optional<ValueFormat> inferFormat(int index) {
    Optional<List<Integer>> terms = listTerms(index);
    TokenSpan tokens = TokenSpan.of(expression(index));
    // A factor may change the unit, as in bytes / 1024.
    if (terms.isPresent() && tokens.stream().noneMatch(token -> token.isSymbolIn("*/"))) {
      List<Optional<ValueFormat>> distinct =
          terms.get().stream().map(this::findFormat).distinct().toList();
      return distinct.size() == 1 ? distinct.getFirst() : Optional.empty();
    }
    int divisor = tokens.size() == 3 ? 2 : tokens.size() == 8 && tokens.is(2, "nullif") ? 4 : -1;
    if (divisor < 0 || !tokens.is(1, "/")) {
      return Optional.empty();
    }
    int numerator = findOperand(tokens, 0, index);
    int denominator = findOperand(tokens, divisor, index);
    return numerator < 0 || denominator < 0 || !isCount(denominator)
        ? Optional.empty()
        : findFormat(numerator)
            .filter(format -> QUANTITIES.contains(format.kind()))
            .map(format -> new ValueFormat(format.kind(), null, format.unit(), format.compact()));
  }

  /** A sum without a format may be a quantity, or money that its author did not format. */
  private boolean isCount(int index) {
    Aggregate aggregate = source.measures().get(index).aggregate();
    return aggregate == Aggregate.COUNT
        || aggregate == Aggregate.COUNT_DISTINCT
        || findFormat(index).filter(format -> format.kind() == FormatKind.NUMBER).isPresent();
  }
}
