package dev.weir.bench.measurement;

/** Exposes the package-private {@link FreshStatement} to tests in other packages. */
public final class FreshStatements {
  private FreshStatements() {}

  public static String first(String statement) {
    return new FreshStatement(statement).next();
  }
}
