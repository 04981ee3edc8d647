package dev.weir.bench.measurement;

/** Exposes the package-private {@link UncachedQuery} to tests in other packages. */
public final class TestingUncachedQueries {
  private TestingUncachedQueries() {}

  public static String first(String statement) {
    return new UncachedQuery(statement).next();
  }
}
