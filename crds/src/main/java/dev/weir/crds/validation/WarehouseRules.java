package dev.weir.crds.validation;

import dev.weir.crds.Patterns;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.warehouse.WarehouseSpec;
import dev.weir.crds.warehouse.security.Oidc;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/** Validates the settings of a Warehouse that its schema cannot constrain. */
final class WarehouseRules {
  private static final Pattern ATTRIBUTE = Pattern.compile("[a-z_][a-z0-9_]{0,62}");

  private WarehouseRules() {}

  static List<Problem> check(Warehouse warehouse) {
    WarehouseSpec spec = warehouse.getSpec();
    List<Problem> problems = new ArrayList<>(CalendarRules.check("spec.calendar", spec.calendar()));
    Oidc oidc = spec.auth().oidc();
    if (oidc != null) {
      oidc.attributeClaims().forEach((name, claim) -> checkAttribute(name, claim, problems));
    }
    checkRepositories(warehouse, problems);
    return problems;
  }

  private static void checkRepositories(Warehouse warehouse, List<Problem> problems) {
    List<String> namespaces =
        warehouse.getSpec().repositories().stream()
            .map(
                each ->
                    Objects.requireNonNullElse(each.namespace(), warehouse.namespaceOrDefault()))
            .toList();
    for (int i = 0; i < namespaces.size(); i++) {
      if (namespaces.indexOf(namespaces.get(i)) < i) {
        problems.add(
            Problem.of(
                ResourcePaths.item("spec.repositories", i),
                "a second repository for the namespace '" + namespaces.get(i) + "'",
                "remove the entry, or set another namespace"));
      }
    }
  }

  private static void checkAttribute(String name, String claim, List<Problem> problems) {
    String path = ResourcePaths.field("spec.auth.oidc.attributeClaims", name);
    if (!ATTRIBUTE.matcher(name).matches()) {
      problems.add(
          Problem.of(
              path,
              "not an attribute name",
              "use up to 63 lowercase letters, digits and underscores, and no leading digit"));
    }
    if (claim.isBlank() || claim.length() > Patterns.IDENTIFIER_MAX) {
      problems.add(Problem.of(path, "not a claim name", "use 1 to 255 characters"));
    }
  }
}
