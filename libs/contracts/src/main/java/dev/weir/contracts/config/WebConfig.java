package dev.weir.contracts.config;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Settings of the web service.
 *
 * @param search the OpenSearch that holds the shared search index; null if each web server builds
 *     its own index
 * @param publicUrl URL at which browsers reach the app, without a trailing slash; reported in
 *     resource statuses
 * @param sessionLifetimeMillis time until a user must sign in again
 * @param sessionRecheckMillis how long a session is trusted before its token is verified again; a
 *     revoked token keeps working in a browser for this long
 * @param contentRecheckMillis how long content is served from memory before the database is checked
 *     for changes by other web servers
 * @param mailConfigured whether workers can send email
 * @param dedicatedWorkers whether jobs run in worker pods instead of this process
 * @param trustedProxies the peers whose {@code X-Forwarded-For} header identifies the client
 * @param secrets the directory of the secrets that resources reference
 */
public record WebConfig(
    @Nullable SearchConfig search,
    String publicUrl,
    long sessionLifetimeMillis,
    long sessionRecheckMillis,
    long contentRecheckMillis,
    boolean mailConfigured,
    boolean dedicatedWorkers,
    List<IpNetwork> trustedProxies,
    Path secrets) {

  /** The default of a Warehouse's {@code spec.auth.sessionLifetime}. */
  public static final long SESSION_LIFETIME_MILLIS_DEFAULT = 12L * 60 * 60 * 1000;

  public static final long SESSION_RECHECK_MILLIS_DEFAULT = 5_000;

  public static final long CONTENT_RECHECK_MILLIS_DEFAULT = 1_000;

  /** Returns the default settings with the given public URL. */
  public static WebConfig standard(String publicUrl) {
    return new WebConfig(
        null,
        publicUrl,
        SESSION_LIFETIME_MILLIS_DEFAULT,
        SESSION_RECHECK_MILLIS_DEFAULT,
        CONTENT_RECHECK_MILLIS_DEFAULT,
        false,
        false,
        List.of(),
        Path.of("secrets"));
  }

  /** Returns a copy that uses the given OpenSearch, or no OpenSearch if it is null. */
  public WebConfig withSearch(@Nullable SearchConfig replacement) {
    return new WebConfig(
        replacement,
        publicUrl,
        sessionLifetimeMillis,
        sessionRecheckMillis,
        contentRecheckMillis,
        mailConfigured,
        dedicatedWorkers,
        trustedProxies,
        secrets);
  }

  /** Returns a copy that specifies whether workers can send email. */
  public WebConfig withMail(boolean configured) {
    return new WebConfig(
        search,
        publicUrl,
        sessionLifetimeMillis,
        sessionRecheckMillis,
        contentRecheckMillis,
        configured,
        dedicatedWorkers,
        trustedProxies,
        secrets);
  }

  public WebConfig withDedicatedWorkers(boolean dedicated) {
    return new WebConfig(
        search,
        publicUrl,
        sessionLifetimeMillis,
        sessionRecheckMillis,
        contentRecheckMillis,
        mailConfigured,
        dedicated,
        trustedProxies,
        secrets);
  }

  public WebConfig withTrustedProxies(List<IpNetwork> proxies) {
    return new WebConfig(
        search,
        publicUrl,
        sessionLifetimeMillis,
        sessionRecheckMillis,
        contentRecheckMillis,
        mailConfigured,
        dedicatedWorkers,
        List.copyOf(proxies),
        secrets);
  }

  public WebConfig withSecrets(Path folder) {
    return new WebConfig(
        search,
        publicUrl,
        sessionLifetimeMillis,
        sessionRecheckMillis,
        contentRecheckMillis,
        mailConfigured,
        dedicatedWorkers,
        trustedProxies,
        folder);
  }
}
