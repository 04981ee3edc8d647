package dev.weir.operator.content;

import dev.weir.contracts.caller.Teams;
import dev.weir.crds.attachment.Attachment;
import dev.weir.crds.attachment.WarehouseKey;
import dev.weir.crds.reference.SecretKeyRef;
import dev.weir.crds.report.Recipient;
import dev.weir.crds.report.Report;
import dev.weir.crds.report.WebhookRecipient;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.warehouse.desired.CredentialsSecret;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Copies the webhook URLs of a team's Reports into the Secret that the Warehouse's workers mount,
 * because a pod cannot mount a Secret of another namespace. Each team owns its keys of that Secret
 * through server-side apply. Thread-safe.
 */
final class TeamSecrets {
  /** The teams have equal shares of this size, which is below the 1 MiB that a Secret can hold. */
  private static final int BYTES_MAX = 800_000;

  private static final int TEAM_BYTES_MAX = 32_000;

  /** Bounds the requests of one reconcile. */
  private static final int TEAM_KEYS_MAX = 100;

  private static final Pattern KEY = Pattern.compile("[-._a-zA-Z0-9]{1,253}");

  /** Returns whether a Report is outside its Warehouse's namespace. */
  static boolean applyTo(Report report) {
    return !WarehouseKey.of(report).namespace().equals(report.namespaceOrDefault());
  }

  static List<SecretKeyRef> references(Report report) {
    return report.getSpec().recipients().stream()
        .map(Recipient::webhook)
        .filter(Objects::nonNull)
        .map(WebhookRecipient::urlSecretRef)
        .filter(Objects::nonNull)
        .toList();
  }

  /**
   * Replaces the copies of a namespace with the keys that its attached Reports reference.
   *
   * @param reports lists the Warehouse's Reports; called under the lock, so that an outdated list
   *     cannot remove the key of a new Report
   * @return the cause and the next step for each key that was not copied
   */
  synchronized Map<SecretKeyRef, String> sync(
      KubernetesClient client,
      Warehouse warehouse,
      String namespace,
      Supplier<List<Report>> reports) {
    Map<String, String> copies = new TreeMap<>();
    Map<SecretKeyRef, String> problems = new HashMap<>();
    int share =
        Math.min(TEAM_BYTES_MAX, BYTES_MAX / Math.max(1, warehouse.getSpec().teams().size()));
    int used = 0;
    for (SecretKeyRef reference : listUsed(warehouse, namespace, reports.get())) {
      if (copies.size() + problems.size() >= TEAM_KEYS_MAX) {
        problems.put(
            reference,
            "exceeds the team's limit of " + TEAM_KEYS_MAX + " keys; let Reports share a key");
        continue;
      }
      String key = Teams.secretKey(namespace, reference.name(), reference.key());
      String value =
          dataOf(client.secrets().inNamespace(namespace).withName(reference.name()).get())
              .get(reference.key());
      if (value == null) {
        problems.put(reference, "does not exist; create it in namespace " + namespace);
      } else if (!KEY.matcher(key).matches()) {
        problems.put(reference, "has too long a name; shorten the Secret's name or the key");
      } else if (used + key.length() + value.length() > share) {
        problems.put(
            reference,
            "exceeds the team's limit of " + share + " bytes; use fewer or shorter URLs");
      } else {
        used += key.length() + value.length();
        copies.put(key, value);
      }
    }
    store(client, warehouse, namespace, copies);
    return problems;
  }

  /** Lists the keys of older Reports first, so that a new Report cannot displace them. */
  private static List<SecretKeyRef> listUsed(
      Warehouse warehouse, String namespace, List<Report> reports) {
    return reports.stream()
        .filter(report -> report.namespaceOrDefault().equals(namespace))
        .filter(report -> !report.isMarkedForDeletion())
        .filter(report -> Attachment.of(report, warehouse) instanceof Attachment.AsTeam)
        .sorted(
            Comparator.comparing((Report report) -> report.getMetadata().getCreationTimestamp())
                .thenComparing(Report::label))
        .flatMap(report -> references(report).stream())
        .distinct()
        .toList();
  }

  private static void store(
      KubernetesClient client, Warehouse warehouse, String namespace, Map<String, String> copies) {
    Secret desired =
        CredentialsSecret.named(WarehouseNames.of(warehouse).teamsSecret(), warehouse, copies);
    Map<String, String> live = new TreeMap<>(dataOf(client.resource(desired).get()));
    live.keySet().removeIf(key -> !key.startsWith(namespace + "_"));
    if (!live.equals(copies)) {
      CredentialsSecret.apply(client, "weir-team-" + namespace, desired);
    }
  }

  private static Map<String, String> dataOf(@Nullable Secret secret) {
    return secret == null || secret.getData() == null ? Map.of() : secret.getData();
  }
}
