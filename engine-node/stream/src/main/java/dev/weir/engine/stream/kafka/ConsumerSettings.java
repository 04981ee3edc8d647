package dev.weir.engine.stream.kafka;

import dev.weir.contracts.component.PemKeys;
import dev.weir.contracts.component.TlsDirectory;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.stream.source.KafkaSettings;
import dev.weir.engine.stream.source.KafkaSettings.SaslMechanism;
import dev.weir.engine.stream.source.SourceContext;
import dev.weir.storage.StoreCredentials.AccessKey;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.cert.CertificateFactory;
import java.time.InstantSource;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.security.scram.ScramLoginModule;

/** Builds the configuration of a Stream's consumer. The result contains credentials. */
final class ConsumerSettings {
  private ConsumerSettings() {}

  static Map<String, Object> of(SourceContext context, KafkaSettings kafka) {
    Map<String, Object> config = new HashMap<>();
    config.put("bootstrap.servers", kafka.bootstrapServers());
    config.put("client.id", "weir_" + context.id());
    // There is no consumer group: the offsets are in the table.
    config.put("group.protocol", "classic");
    config.put("enable.auto.commit", false);
    config.put("auto.offset.reset", "none");
    config.put("isolation.level", "read_committed");
    config.put("allow.auto.create.topics", false);
    // Reveals new partitions and a recreated topic.
    config.put("metadata.max.age.ms", 5_000);
    // Records are decompressed when they are polled, so a poll returns only a few.
    config.put("max.poll.records", 32);
    config.put("fetch.max.bytes", 4 << 20);
    config.put("fetch.max.wait.ms", 250);
    config.put("enable.metrics.push", false);
    config.put("metric.reporters", "");
    SaslMechanism mechanism = kafka.saslMechanism();
    config.put(
        "security.protocol",
        (mechanism == null ? "" : "SASL_") + (kafka.requireTls() ? "SSL" : "PLAINTEXT"));
    if (mechanism == SaslMechanism.OAUTHBEARER || mechanism == SaslMechanism.AWS_MSK_IAM) {
      config.put("sasl.mechanism", mechanism.text());
      config.put("sasl.jaas.config", OAuthBearerLoginModule.class.getName() + " required;");
      config.put("sasl.client.callback.handler.class", BearerCallbackHandler.class);
      config.put(BearerTokens.CONFIG, tokens(context, kafka));
    } else if (mechanism != null) {
      String secret = Objects.requireNonNull(kafka.saslSecret());
      config.put("sasl.mechanism", mechanism.text());
      config.put(
          "sasl.jaas.config",
          jaas(
              mechanism,
              context.requireSecret(secret, "username"),
              context.requireSecret(secret, "password")));
    }
    if (kafka.tlsSecret() != null) {
      addCertificates(config, context, kafka.tlsSecret());
    }
    return config;
  }

  private static BearerTokens tokens(SourceContext context, KafkaSettings kafka) {
    String secret = kafka.saslSecret();
    InstantSource clock = InstantSource.system();
    KafkaSettings.OAuth oauth = kafka.oauth();
    if (oauth != null) {
      return new BearerTokens(
          new OAuthIssuer(context, oauth, Objects.requireNonNull(secret)),
          oauth.extensions(),
          clock);
    }
    String region = kafka.effectiveAwsRegion();
    Supplier<AccessKey> keys =
        secret == null
            ? MskIssuer.processKeys(System.getenv(), region)
            : MskIssuer.secretKeys(context, secret);
    return new BearerTokens(new MskIssuer(keys, region, clock), Map.of(), clock);
  }

  /** Returns a JAAS entry in which the credentials cannot add options or login modules. */
  static String jaas(SaslMechanism mechanism, String username, String password) {
    Class<?> module =
        mechanism == SaslMechanism.PLAIN ? PlainLoginModule.class : ScramLoginModule.class;
    return "%s required username=%s password=%s;"
        .formatted(module.getName(), quote(username), quote(password));
  }

  /** Quotes a string for {@link java.io.StreamTokenizer}, with which Kafka parses the entry. */
  private static String quote(String text) {
    return '"'
        + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n").replace("\r", "\\r")
        + '"';
  }

  private static void addCertificates(
      Map<String, Object> config, SourceContext context, String secret) {
    Optional<String> certificate = context.secret(secret, TlsDirectory.CERTIFICATE);
    Optional<String> trusted =
        certificate.isPresent()
            ? context.secret(secret, TlsDirectory.CA_CERTIFICATES)
            : Optional.of(context.requireSecret(secret, TlsDirectory.CA_CERTIFICATES));
    if (trusted.isPresent()) {
      config.put("ssl.truststore.type", "PEM");
      config.put("ssl.truststore.certificates", trusted.get());
    }
    if (certificate.isPresent()) {
      String key = context.requireSecret(secret, TlsDirectory.KEY);
      config.put("ssl.keystore.type", "PEM");
      config.put("ssl.keystore.certificate.chain", certificate.get());
      config.put("ssl.keystore.key", toPkcs8(key, certificate.get(), secret));
    }
  }

  /** Kafka reads only PKCS #8, but cert-manager writes older formats. */
  private static String toPkcs8(String key, String certificate, String secret) {
    try {
      PublicKey publicKey =
          CertificateFactory.getInstance("X.509")
              .generateCertificate(
                  new ByteArrayInputStream(certificate.getBytes(StandardCharsets.US_ASCII)))
              .getPublicKey();
      return "-----BEGIN PRIVATE KEY-----\n"
          + Base64.getMimeEncoder().encodeToString(PemKeys.parse(key, publicKey).getEncoded())
          + "\n-----END PRIVATE KEY-----\n";
    } catch (GeneralSecurityException e) {
      throw new WeirException(
          ErrorCode.INVALID_RESOURCE,
          "the secret " + secret + " has no valid client certificate and key",
          "Store a PEM certificate as tls.crt and its unencrypted key as tls.key.");
    }
  }
}
