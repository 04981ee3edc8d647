package dev.weir.engine.write.table;

import java.util.function.Supplier;

/** Calls an Iceberg catalog and translates its exceptions to Weir errors. */
public final class IcebergCatalogCalls {

  private IcebergCatalogCalls() {}

  /**
   * @param operation the operation, phrased to complete "could not …"
   */
  public static <T> T call(String operation, Supplier<T> request) {
    try {
      return request.get();
    } catch (RuntimeException failure) {
      throw CommitFailures.of(failure, operation);
    }
  }

  /** Like {@link #call}, for a request without a result. */
  public static void run(String operation, Runnable request) {
    call(
        operation,
        () -> {
          request.run();
          return true;
        });
  }
}
