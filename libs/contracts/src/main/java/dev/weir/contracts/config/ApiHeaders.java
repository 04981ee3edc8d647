package dev.weir.contracts.config;

/** HTTP headers that clients and the REST API share. */
public final class ApiHeaders {
  /**
   * Marks the requests of a reconciler, whose reads are not visits. The server honors it only for
   * the built-in administrator.
   */
  public static final String RECONCILER = "X-Weir-Reconciler";

  private ApiHeaders() {}
}
