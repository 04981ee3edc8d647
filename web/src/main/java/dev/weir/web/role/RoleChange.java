package dev.weir.web.role;

import dev.weir.contracts.meta.v1.Grant;
import dev.weir.contracts.meta.v1.Role;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes a change of a role for the audit log. Row filters and masks are named without their
 * expressions, which may contain values. Pure functions.
 */
final class RoleChange {
  private RoleChange() {}

  /** Returns the role's label, followed by what was added and removed. */
  static String describe(Role before, Role after) {
    Map<Object, String> earlier = facts(before);
    Map<Object, String> later = facts(after);
    List<String> added = missingFrom(earlier, later);
    List<String> removed = missingFrom(later, earlier);
    List<String> changed = added.stream().filter(removed::contains).toList();
    String changes =
        Stream.of(
                clause("added ", added.stream().filter(fact -> !changed.contains(fact)).toList()),
                clause("changed ", changed),
                clause(
                    "removed ", removed.stream().filter(fact -> !changed.contains(fact)).toList()))
            .filter(clause -> !clause.isEmpty())
            .collect(Collectors.joining("; "));
    return "WarehouseRole " + after.getName() + (changes.isEmpty() ? "" : ": " + changes);
  }

  private static String clause(String verb, List<String> facts) {
    return facts.isEmpty() ? "" : verb + String.join(", ", facts);
  }

  private static List<String> missingFrom(Map<Object, String> one, Map<Object, String> other) {
    return other.keySet().stream()
        .filter(key -> !one.containsKey(key))
        .map(other::get)
        .distinct()
        .toList();
  }

  /** Returns the text of each member, privilege and policy, by a key that includes its value. */
  private static Map<Object, String> facts(Role role) {
    Map<Object, String> facts = new LinkedHashMap<>();
    role.getMembersList().forEach(member -> put(facts, "member " + member, ""));
    for (Grant grant : role.getGrantsList()) {
      String object = grant.getObject();
      grant.getPrivilegesList().forEach(privilege -> put(facts, privilege + " on " + object, ""));
      if (!grant.getRowFilter().isEmpty()) {
        put(facts, "row filter on " + object, grant.getRowFilter());
      }
      new TreeMap<>(grant.getColumnMasksMap())
          .forEach((column, mask) -> put(facts, "mask on " + object + "." + column, mask));
    }
    return facts;
  }

  private static void put(Map<Object, String> facts, String text, String value) {
    facts.put(List.of(text, value), text);
  }
}
