package dev.weir.contracts.error;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Searches the cause chain of an exception. */
public final class Causes {
  /** Ends the search in a chain that contains a cycle. */
  private static final int DEPTH_MAX = 100;

  private Causes() {}

  /** Returns the outermost exception of a type, starting with {@code failure} itself. */
  public static <T extends Throwable> Optional<T> find(Throwable failure, Class<T> type) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .limit(DEPTH_MAX)
        .filter(type::isInstance)
        .map(type::cast)
        .findFirst();
  }

  public static boolean contains(Throwable failure, Class<? extends Throwable> type) {
    return find(failure, type).isPresent();
  }
}
