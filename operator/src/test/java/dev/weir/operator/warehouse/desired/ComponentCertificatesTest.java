package dev.weir.operator.warehouse.desired;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.component.TlsIdentity;
import dev.weir.operator.apply.ObservedObjects;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.tls.Pem;
import dev.weir.operator.tls.Renewal;
import dev.weir.operator.warehouse.ComponentCredentialsReader;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComponentCertificatesTest {
  private static final Instant START = Instant.parse("2026-11-22T10:00:00Z");
  private static final WarehouseNames NAMES = new WarehouseNames("data", "weir");
  private static final String CLIENT = "1.3.6.1.5.5.7.3.2";
  private static final String SERVER = "1.3.6.1.5.5.7.3.1";

  private final Map<String, Map<String, String>> stored = new HashMap<>();

  /**
   * Simulates a reconcile at the given time and returns the names of the Secrets that it writes.
   */
  private List<String> reconcile(Instant now) {
    Map<String, Map<String, String>> before = Map.copyOf(stored);
    ObservedObjects seen =
        ObservedObjects.of(
            stored.entrySet().stream()
                .map(
                    entry ->
                        new SecretBuilder()
                            .withNewMetadata()
                            .withName(entry.getKey())
                            .endMetadata()
                            .withData(entry.getValue())
                            .build())
                .toList());
    ComponentCertificates certificates = new ComponentCertificates(NAMES, seen, now);
    var trust = certificates.trust();
    stored.put(NAMES.caSecret(), ComponentCertificates.entries(trust));
    ComponentCertificates.HOLDERS.forEach(
        holder -> stored.put(NAMES.tlsSecret(holder), certificates.entries(holder, trust)));
    return stored.entrySet().stream()
        .filter(entry -> !entry.getValue().equals(before.get(entry.getKey())))
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }

  private TlsIdentity identity(String holder) {
    return ComponentCredentialsReader.parse(stored.get(NAMES.tlsSecret(holder))).orElseThrow();
  }

  private X509Certificate certificateOf(String holder) {
    return identity(holder).chain().getFirst();
  }

  private static Instant day(long days) {
    return START.plus(Duration.ofDays(days));
  }

  @ParameterizedTest
  @CsvSource({
    "meta,weir-meta.data.svc *.weir-meta-members.data.svc",
    "gateway,weir-gateway.data.svc weir-gateway-pods.data.svc",
    "compute,weir-compute.data.svc",
    "web,weir-web.data.svc",
  })
  void shouldCoverTheDnsNamesOfEachComponent(String holder, String names) throws Exception {
    reconcile(START);

    assertThat(
            certificateOf(holder).getSubjectAlternativeNames().stream()
                .map(name -> String.valueOf(name.get(1)))
                .collect(Collectors.toSet()))
        .containsExactlyInAnyOrder(names.split(" "));
    assertThat(certificateOf(holder).getExtendedKeyUsage())
        .containsExactlyInAnyOrder(CLIENT, SERVER);
    assertThat(certificateOf(holder).getPublicKey().getAlgorithm()).isEqualTo("EC");
  }

  @Test
  void shouldIssueAClientOnlyCertificateToTheOperator() throws Exception {
    reconcile(START);

    assertThat(certificateOf(WarehouseNames.OPERATOR).getExtendedKeyUsage())
        .containsExactly(CLIENT);
    assertThat(certificateOf(WarehouseNames.OPERATOR).getSubjectAlternativeNames()).isNull();
  }

  @Test
  void shouldNotDistributeTheCaKey() {
    reconcile(START);

    ComponentCertificates.HOLDERS.forEach(
        holder ->
            assertThat(stored.get(NAMES.tlsSecret(holder)))
                .containsOnlyKeys("tls.crt", "tls.key", "ca.crt"));
  }

  @Test
  void shouldWriteNothingUntilRenewalIsDue() {
    assertThat(reconcile(START)).hasSize(1 + ComponentCertificates.HOLDERS.size());

    assertThat(reconcile(day(59))).isEmpty();
    assertThat(reconcile(day(61)))
        .containsExactlyInAnyOrderElementsOf(
            ComponentCertificates.HOLDERS.stream().map(NAMES::tlsSecret).toList());
    assertThat(reconcile(day(62))).isEmpty();
  }

  /**
   * Simulates three years of weekly checks by components that have the previously distributed CAs.
   */
  @Test
  void shouldNeverUseACertificateBeforeItsCaIsDistributed() throws Exception {
    reconcile(START);
    int cas = 0;
    for (int day = 7; day < 3 * 365; day += 7) {
      List<X509Certificate> known = identity(WarehouseNames.META).caCertificates();

      Instant now = day(day);
      reconcile(now);

      for (String holder : ComponentCertificates.HOLDERS) {
        assertThat(isSignedByOneOf(certificateOf(holder), known)).as("day %s", day).isTrue();
        assertThat(Renewal.isValid(certificateOf(holder), now.plus(Duration.ofDays(20)))).isTrue();
      }
      List<X509Certificate> then = identity(WarehouseNames.META).caCertificates();
      cas += then.getFirst().equals(known.getFirst()) ? 0 : 1;
      assertThat(then).hasSizeLessThanOrEqualTo(2);
    }
    assertThat(cas).isEqualTo(2);
  }

  @Test
  void shouldKeepTrustingTheOldCaWhenItsSecretIsDeleted() throws Exception {
    reconcile(START);
    X509Certificate old = identity(WarehouseNames.META).caCertificates().getFirst();
    X509Certificate shown = certificateOf(WarehouseNames.META);
    stored.remove(NAMES.caSecret());

    reconcile(day(1));

    assertThat(certificateOf(WarehouseNames.META)).isEqualTo(shown);
    assertThat(identity(WarehouseNames.META).caCertificates()).hasSize(2).last().isEqualTo(old);
    reconcile(day(61));
    assertThat(isSignedByOneOf(certificateOf(WarehouseNames.META), List.of(old))).isFalse();
    assertThat(reconcile(day(731))).isNotEmpty();
    assertThat(identity(WarehouseNames.META).caCertificates()).doesNotContain(old);
  }

  @Test
  void shouldReplaceMalformedSecrets() {
    reconcile(START);
    X509Certificate other = certificateOf(WarehouseNames.GATEWAY);
    stored.put(
        NAMES.tlsSecret(WarehouseNames.META),
        Map.of("tls.crt", encoded("nothing"), "tls.key", "%", "ca.crt", encoded("nothing")));

    assertThat(reconcile(day(1))).containsExactly(NAMES.tlsSecret(WarehouseNames.META));
    assertThat(identity(WarehouseNames.META).caCertificates())
        .isEqualTo(identity(WarehouseNames.GATEWAY).caCertificates());
    assertThat(certificateOf(WarehouseNames.GATEWAY)).isEqualTo(other);
  }

  @Test
  void shouldNotPrintKeys() throws GeneralSecurityException {
    reconcile(START);

    TlsIdentity identity = identity(WarehouseNames.META);

    assertThat(identity.toString()).doesNotContain(Pem.write(identity.key()).lines().toList());
  }

  private static boolean isSignedByOneOf(X509Certificate certificate, List<X509Certificate> cas) {
    for (X509Certificate ca : cas) {
      try {
        certificate.verify(ca.getPublicKey());
        return true;
      } catch (GeneralSecurityException next) {
        continue;
      }
    }
    return false;
  }

  private static String encoded(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.US_ASCII));
  }
}
