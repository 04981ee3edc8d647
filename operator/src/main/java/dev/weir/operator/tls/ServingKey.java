package dev.weir.operator.tls;

import dev.weir.contracts.component.ReloadingKeys;
import dev.weir.contracts.component.TlsIdentity;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The replaceable TLS certificate of a server. Existing connections are unaffected by a
 * replacement; new connections use the new certificate. Thread-safe.
 */
public final class ServingKey {
  private final AtomicReference<@Nullable TlsIdentity> identity = new AtomicReference<>();

  /** Uses this certificate for new connections. */
  public void use(TlsCredential credential) {
    identity.set(new TlsIdentity(List.of(credential.certificate()), credential.key(), List.of()));
  }

  /** Returns an SSL context for listeners. Handshakes fail until {@link #use} has been called. */
  public SSLContext context() {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(new KeyManager[] {new ReloadingKeys(identity::get)}, null, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JVM does not support TLS", e);
    }
  }
}
