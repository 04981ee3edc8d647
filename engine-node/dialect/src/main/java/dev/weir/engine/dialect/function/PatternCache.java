package dev.weir.engine.dialect.function;

import static dev.weir.engine.analyzer.function.FunctionException.LIMIT_EXCEEDED;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import dev.weir.engine.analyzer.function.FunctionException;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/** Caches parsed patterns, because every row passes its pattern again. Thread-safe. */
final class PatternCache<V> {
  /** The maximum length of a format template, a regular expression or a type name. */
  static final int LENGTH_MAX = 32_768;

  private static final int CHARACTERS_MAX = 4 * LENGTH_MAX;
  private static final int ENTRY_CHARACTERS = 100;

  private final LoadingCache<String, V> cache;

  PatternCache(Function<String, V> parser) {
    this(parser, _ -> 0);
  }

  /** Creates a cache of values whose size, in characters, can far exceed that of their pattern. */
  PatternCache(Function<String, V> parser, ToIntFunction<V> size) {
    cache =
        Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumWeight(CHARACTERS_MAX)
            .<String, V>weigher(
                (pattern, value) -> ENTRY_CHARACTERS + pattern.length() + size.applyAsInt(value))
            .build(parser::apply);
  }

  V get(String pattern) {
    if (pattern.length() > LENGTH_MAX) {
      throw new FunctionException(
          LIMIT_EXCEEDED, "a pattern is longer than " + LENGTH_MAX + " characters");
    }
    return cache.get(pattern);
  }
}
