package dev.weir.server.component;

import dev.weir.contracts.component.ComponentTls;
import dev.weir.contracts.component.TlsDirectory;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import javax.net.ssl.SSLContext;
import org.apache.iceberg.rest.auth.TLSConfigurer;
import org.jspecify.annotations.Nullable;

/**
 * Provides a component's TLS context to Iceberg's REST client, which instantiates this class by
 * name. Not thread-safe.
 */
public final class ComponentTlsConfigurer implements TLSConfigurer {
  /** The client property that names this class. */
  static final String PROPERTY = "rest.client.tls.configurer-impl";

  /** The client property that holds the path of the {@link TlsDirectory}. */
  static final String FOLDER = "weir.tls.folder";

  private @Nullable ComponentTls tls;

  @Override
  public void initialize(Map<String, String> properties) {
    tls = new ComponentTls(TlsDirectory.open(Path.of(properties.get(FOLDER))));
  }

  @Override
  public SSLContext sslContext() {
    return Objects.requireNonNull(tls).context();
  }
}
