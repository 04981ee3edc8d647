package dev.weir.engine.trino.access;

import java.util.Map;

/** The credentials of one query on Trino. They expire by themselves and must not be logged. */
public final class TrinoIdentity {
  private final Map<String, String> headers;

  TrinoIdentity(String user, String catalogToken) {
    this.headers =
        Map.of("X-Trino-User", user, "X-Trino-Extra-Credential", "token=" + catalogToken);
  }

  /** Returns the headers that authenticate a request to the coordinator. */
  public Map<String, String> headers() {
    return headers;
  }
}
