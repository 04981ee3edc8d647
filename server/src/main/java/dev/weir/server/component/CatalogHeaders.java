package dev.weir.server.component;

import dev.weir.config.Mounts;
import dev.weir.contracts.component.ComponentToken;
import dev.weir.contracts.component.MountedCredential;
import dev.weir.contracts.component.SecretFiles;
import dev.weir.contracts.config.PodEnvironment;
import dev.weir.contracts.tracing.Tracing;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.rest.HTTPHeaders;
import org.apache.iceberg.rest.HTTPRequest;
import org.apache.iceberg.rest.RESTClient;
import org.apache.iceberg.rest.auth.AuthManager;
import org.apache.iceberg.rest.auth.AuthSession;
import org.apache.iceberg.rest.auth.DefaultAuthSession;

/**
 * Adds a pod's current tokens and the current trace to each request of Iceberg's REST client, which
 * instantiates this class by name. It is an {@link AuthManager}, because that is the client's only
 * extension point for per-request headers. Thread-safe.
 */
public final class CatalogHeaders implements AuthManager {
  private static final String ADMIN_FOLDER = "weir.admin.folder";
  private static final String INTERNAL_FOLDER = "weir.internal.folder";

  /** A W3C trace context whose flags tell the receiver not to record. The IDs are arbitrary. */
  private static final String UNSAMPLED_TRACE =
      "00-00000000000000000000000000000001-0000000000000001-00";

  /**
   * @param unusedName the name of the catalog, which Iceberg passes to every implementation
   */
  public CatalogHeaders(String unusedName) {}

  /** Returns the client properties that locate the tokens. */
  static Map<String, String> properties(Mounts mounts) {
    return Map.of(
        ADMIN_FOLDER, mounts.folder(PodEnvironment.ADMIN_FOLDER).toString(),
        INTERNAL_FOLDER, mounts.folder(PodEnvironment.COMPONENT_TOKEN_FOLDER).toString());
  }

  @Override
  public AuthSession catalogSession(RESTClient client, Map<String, String> properties) {
    return new Session(
        Path.of(properties.get(ADMIN_FOLDER)),
        ComponentToken.mounted(Path.of(properties.get(INTERNAL_FOLDER))));
  }

  @Override
  public void close() {}

  private record Session(Path adminFolder, ComponentToken internal) implements AuthSession {
    @Override
    public HTTPRequest authenticate(HTTPRequest request) {
      String key = MountedCredential.ADMIN_TOKEN.key();
      String admin = SecretFiles.read(adminFolder, List.of(key)).getOrDefault(key, "");
      Map<String, String> headers = new HashMap<>();
      headers.put("Authorization", "Bearer " + admin);
      headers.put(ComponentToken.HTTP_HEADER, internal.authorization());
      if (Tracing.isInTrace()) {
        Tracing.inject(headers::put);
      } else {
        // Polling would otherwise start a trace on the meta pod with every request.
        headers.put("traceparent", UNSAMPLED_TRACE);
      }
      return DefaultAuthSession.of(HTTPHeaders.of(headers)).authenticate(request);
    }

    @Override
    public void close() {}
  }
}
