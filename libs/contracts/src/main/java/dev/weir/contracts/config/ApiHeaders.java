package dev.weir.contracts.config;

/** HTTP headers that clients and the REST API share. */
public final class ApiHeaders {
  /**
   * Header that marks a request as sent by a reconciler, so that reading a table, dashboard or
   * notebook is not recorded as a user's visit. The server honors the header only for the built-in
   * administrator.
   */
  public static final String RECONCILER = "X-Weir-Reconciler";

  private ApiHeaders() {}
}
