package dev.weir.contracts.component;

import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.InsecureServerCredentials;
import io.grpc.ServerCredentials;
import io.grpc.TlsChannelCredentials;
import io.grpc.TlsServerCredentials;
import java.security.GeneralSecurityException;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Mutual TLS between the components of a warehouse, with certificates issued by the warehouse's CA.
 * The certificate and key are fetched for each handshake, so they can be rotated without affecting
 * existing connections. Thread-safe.
 */
public final class ComponentTls {
  private final ReloadingKeys keys;
  private final ReloadingTrust trust;

  /**
   * Creates the TLS settings.
   *
   * @param identity called for each handshake, on any thread; must not block
   */
  public ComponentTls(Supplier<TlsIdentity> identity) {
    this.keys = new ReloadingKeys(identity);
    this.trust = new ReloadingTrust(identity);
  }

  /**
   * Returns server credentials that require a client certificate, or plaintext if {@code tls} is
   * null.
   */
  public static ServerCredentials serverCredentials(@Nullable ComponentTls tls) {
    return tls == null
        ? InsecureServerCredentials.create()
        : TlsServerCredentials.newBuilder()
            .keyManager(tls.keys)
            .trustManager(tls.trust)
            .clientAuth(TlsServerCredentials.ClientAuth.REQUIRE)
            .build();
  }

  /** Returns client credentials that present a certificate, or plaintext if {@code tls} is null. */
  public static ChannelCredentials channelCredentials(@Nullable ComponentTls tls) {
    return tls == null
        ? InsecureChannelCredentials.create()
        : TlsChannelCredentials.newBuilder().keyManager(tls.keys).trustManager(tls.trust).build();
  }

  /** Returns the key manager that presents this component's certificate. */
  public X509ExtendedKeyManager keys() {
    return keys;
  }

  /** Returns the trust manager that verifies the peer's certificate. */
  public X509ExtendedTrustManager trust() {
    return trust;
  }

  /** Returns an SSL context for clients other than gRPC. */
  public SSLContext context() {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(new KeyManager[] {keys}, new TrustManager[] {trust}, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JVM does not support TLS", e);
    }
  }
}
