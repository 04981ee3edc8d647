package dev.weir.engine.write;

import java.util.function.Supplier;

/** Calls an Iceberg catalog and translates its exceptions to Weir errors. */
public final class CatalogCalls {

  private CatalogCalls() {}

  /**
   * @param what the operation, phrased to complete "could not …"
   */
  public static <T> T call(String what, Supplier<T> request) {
    try {
      return request.get();
    } catch (RuntimeException failure) {
      throw CommitFailures.of(failure, what);
    }
  }

  /** Like {@link #call}, for a request without a result. */
  public static void run(String what, Runnable request) {
    call(
        what,
        () -> {
          request.run();
          return true;
        });
  }
}
