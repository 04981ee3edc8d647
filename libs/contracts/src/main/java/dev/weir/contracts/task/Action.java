package dev.weir.contracts.task;

/** Work without a result that may throw a checked exception. */
@FunctionalInterface
public interface Action<E extends Exception> {
  void run() throws E;
}
