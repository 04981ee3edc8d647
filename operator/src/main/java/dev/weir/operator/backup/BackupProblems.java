package dev.weir.operator.backup;

import dev.weir.crds.backup.Backup;
import dev.weir.crds.validation.ContentRules;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.component.ObjectNames;
import dev.weir.operator.pod.PodProblems;
import dev.weir.operator.warehouse.desired.BackupPods;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds all reasons why a Backup cannot be accepted, one per line. */
public final class BackupProblems {
  static final String DESTINATION = "spec.destination";

  private BackupProblems() {}

  /** Validates a Backup against its stored Warehouse, which may not exist yet. */
  public static Optional<String> find(Backup backup, KubernetesClient client) {
    return find(
        backup,
        Optional.ofNullable(
            client
                .resources(Warehouse.class)
                .inNamespace(backup.namespaceOrDefault())
                .withName(backup.getSpec().warehouseRef().name())
                .get()),
        client);
  }

  static Optional<String> find(
      Backup backup, Optional<Warehouse> warehouse, KubernetesClient client) {
    List<String> problems = new ArrayList<>();
    if (backup.getMetadata().getName().length() > ObjectNames.LABEL_MAX) {
      problems.add(
          "metadata.name: too long for a label value; use at most "
              + ObjectNames.LABEL_MAX
              + " characters");
    }
    ContentRules.check(backup).forEach(problem -> problems.add(problem.text()));
    PodProblems.find(backup, warehouse.orElse(null), client).ifPresent(problems::add);
    warehouse.ifPresent(
        found ->
            problems.addAll(
                BackupPods.conflicts(DESTINATION, backup.getSpec().destination(), found)));
    return problems.isEmpty() ? Optional.empty() : Optional.of(String.join("\n", problems));
  }
}
