package dev.weir.meta.rest;

import dev.weir.contracts.caller.Caller;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A request to the Iceberg REST catalog.
 *
 * @param method the HTTP method in upper case
 * @param path the path after {@code /iceberg/}, still percent-encoded, such as {@code
 *     v1/namespaces/a%1Fb}
 * @param query the decoded query parameters
 * @param headers the headers by lowercase name
 * @param body empty if there is none
 * @param caller the authenticated caller
 */
public record RestRequest(
    String method,
    String path,
    Map<String, String> query,
    Map<String, String> headers,
    byte[] body,
    Caller caller) {

  /** Converts the header names to lower case. */
  public RestRequest {
    query = Map.copyOf(query);
    headers =
        headers.entrySet().stream()
            .collect(
                Collectors.toUnmodifiableMap(
                    header -> header.getKey().toLowerCase(Locale.ROOT),
                    Map.Entry::getValue,
                    (first, second) -> first));
  }

  @Nullable String header(String name) {
    return headers.get(name.toLowerCase(Locale.ROOT));
  }
}
