package dev.weir.server.app;

import dev.weir.config.ServerSettings;
import dev.weir.contracts.component.ComponentToken;
import dev.weir.server.component.ProcessComponents;
import io.prometheus.client.Collector.MetricFamilySamples;
import io.prometheus.client.Collector.MetricFamilySamples.Sample;
import jakarta.inject.Singleton;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.crypto.Cipher;
import javax.crypto.spec.SecretKeySpec;

/**
 * Replaces the names in metric labels with aliases. An alias is the name under AES Key Wrap (RFC
 * 3394), a deterministic encryption, with a key that all components of the warehouse derive. All
 * gateways thus export the same alias, and a web server resolves it without stored state. Unlike a
 * plain hash, it cannot confirm a guessed name. Thread-safe.
 */
@Singleton
final class MetricAliases {
  /** The labels whose values are constants or name infrastructure. All others get aliases. */
  private static final Set<String> PUBLIC_LABELS =
      Set.of(
          "cluster",
          "end",
          "kind",
          "le",
          "log",
          "outcome",
          "quantile",
          "reason",
          "result",
          "state",
          "task");

  private static final String PURPOSE = "aliases of the names in metric labels";

  /** Names are padded with zeros to a multiple of this length, which hides their exact length. */
  private static final int PADDED_BYTES = 32;

  private final ComponentToken secret;

  MetricAliases(ServerSettings settings, ProcessComponents components) {
    this.secret =
        components instanceof StandaloneNode node
            ? ComponentToken.of(PURPOSE + node.adminToken())
            : settings.componentToken();
  }

  /** Returns whether a label of the metric holds a name. */
  static boolean hasNames(MetricFamilySamples family) {
    return family.samples.stream()
        .anyMatch(sample -> !PUBLIC_LABELS.containsAll(sample.labelNames));
  }

  /** Returns the metric with aliases in place of names. */
  MetricFamilySamples conceal(MetricFamilySamples family) {
    if (!hasNames(family)) {
      return family;
    }
    byte[] key = secret.deriveKeys(PURPOSE).getFirst();
    return new MetricFamilySamples(
        family.name,
        family.unit,
        family.type,
        family.help,
        family.samples.stream().map(sample -> conceal(sample, key)).toList());
  }

  private static Sample conceal(Sample sample, byte[] key) {
    List<String> values = new ArrayList<>(sample.labelValues);
    for (int i = 0; i < values.size(); i++) {
      if (!PUBLIC_LABELS.contains(sample.labelNames.get(i))) {
        values.set(i, encrypt(values.get(i), key));
      }
    }
    return new Sample(sample.name, sample.labelNames, values, sample.value, sample.timestampMs);
  }

  /** Returns the name behind an alias; empty if no current key created the alias. */
  Optional<String> findName(String alias) {
    return secret.deriveKeys(PURPOSE).stream()
        .flatMap(key -> decrypt(alias, key).stream())
        .findFirst();
  }

  private static String encrypt(String name, byte[] key) {
    byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
    byte[] padded = Arrays.copyOf(bytes, (bytes.length / PADDED_BYTES + 1) * PADDED_BYTES);
    try {
      return Base64.getUrlEncoder()
          .withoutPadding()
          .encodeToString(cipher(Cipher.ENCRYPT_MODE, key).doFinal(padded));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("AES Key Wrap is not available in this JVM", e);
    }
  }

  private static Optional<String> decrypt(String alias, byte[] key) {
    try {
      byte[] wrapped = Base64.getUrlDecoder().decode(alias);
      if (wrapped.length <= PADDED_BYTES) {
        return Optional.empty();
      }
      byte[] padded = cipher(Cipher.DECRYPT_MODE, key).doFinal(wrapped);
      return Optional.of(new String(padded, StandardCharsets.UTF_8).replace("\0", ""));
    } catch (GeneralSecurityException | IllegalArgumentException invalid) {
      return Optional.empty();
    }
  }

  private static Cipher cipher(int mode, byte[] key) throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance("AES/KW/NoPadding");
    cipher.init(mode, new SecretKeySpec(key, "AES"));
    return cipher;
  }
}
