package dev.weir.sql;

import java.util.Locale;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The nondeterministic functions: the {@link TimeCalls} and random values. Results that use them
 * are not cached. Stateless.
 */
public final class VolatileCalls {
  private static final Set<String> RANDOM =
      Set.of("gen_random_uuid", "random", "reservoir_quantile", "uuid", "uuidv4", "uuidv7");

  private VolatileCalls() {}

  /** Returns whether a function or keyword is nondeterministic, ignoring case. */
  public static boolean isVolatile(String name) {
    String folded = name.toLowerCase(Locale.ROOT);
    return RANDOM.contains(folded) || TimeCalls.isName(folded);
  }

  /** Returns whether the expression's value can change although no row does. */
  public static boolean occurIn(TokenSpan tokens) {
    return TimeCalls.occurIn(tokens)
        || IntStream.range(0, tokens.size())
            .anyMatch(
                i -> tokens.is(i + 1, "(") && RANDOM.stream().anyMatch(tokens.get(i)::isNamed));
  }
}
