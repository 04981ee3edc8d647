package dev.weir.contracts.component;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * A trust manager that trusts the CAs of a TLS identity, which it fetches again for each handshake.
 * Thread-safe.
 */
final class ReloadingTrust extends X509ExtendedTrustManager {
  private final Supplier<TlsIdentity> identity;
  private final AtomicReference<@Nullable Delegate> delegate = new AtomicReference<>();

  /** The JDK's trust manager for a list of CAs. It also verifies host names. */
  private record Delegate(
      List<X509Certificate> caCertificates, X509ExtendedTrustManager trustManager) {}

  ReloadingTrust(Supplier<TlsIdentity> identity) {
    this.identity = identity;
  }

  private X509ExtendedTrustManager currentTrustManager() throws CertificateException {
    List<X509Certificate> caCertificates = identity.get().caCertificates();
    Delegate cached = delegate.get();
    if (cached == null || !cached.caCertificates().equals(caCertificates)) {
      cached = new Delegate(caCertificates, checks(caCertificates));
      delegate.set(cached);
    }
    return cached.trustManager();
  }

  private static X509ExtendedTrustManager checks(List<X509Certificate> caCertificates)
      throws CertificateException {
    try {
      KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
      store.load(null, null);
      for (int i = 0; i < caCertificates.size(); i++) {
        store.setCertificateEntry("authority-" + i, caCertificates.get(i));
      }
      TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
      factory.init(store);
      for (TrustManager manager : factory.getTrustManagers()) {
        if (manager instanceof X509ExtendedTrustManager checks) {
          return checks;
        }
      }
      throw new CertificateException("this JVM has no X.509 trust manager");
    } catch (IOException | GeneralSecurityException e) {
      throw new CertificateException("cannot load the CA certificates", e);
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, @Nullable Socket socket)
      throws CertificateException {
    currentTrustManager().checkClientTrusted(chain, type, socket);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, @Nullable Socket socket)
      throws CertificateException {
    currentTrustManager().checkServerTrusted(chain, type, socket);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, @Nullable SSLEngine engine)
      throws CertificateException {
    currentTrustManager().checkClientTrusted(chain, type, engine);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, @Nullable SSLEngine engine)
      throws CertificateException {
    currentTrustManager().checkServerTrusted(chain, type, engine);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    currentTrustManager().checkClientTrusted(chain, type);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    currentTrustManager().checkServerTrusted(chain, type);
  }

  /**
   * Returns an empty list of accepted CAs. The list only helps a peer choose among several
   * certificates, and a component has just one certificate. Also, some servers read the list only
   * once and would keep advertising retired CAs.
   */
  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return new X509Certificate[0];
  }
}
