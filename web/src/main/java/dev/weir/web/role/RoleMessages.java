package dev.weir.web.role;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.ClosedTable;
import dev.weir.contracts.meta.v1.Grant;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Role;
import dev.weir.web.api.access.ClosedTableEntry;
import dev.weir.web.api.access.GrantEntry;
import dev.weir.web.api.access.RoleRequest;
import dev.weir.web.api.access.RoleResponse;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Converts roles between the REST API and the meta service's messages. Pure functions. */
final class RoleMessages {
  private static final Map<String, Privilege> PRIVILEGES =
      Arrays.stream(Privilege.values())
          .filter(
              privilege ->
                  privilege != Privilege.PRIVILEGE_UNSPECIFIED
                      && privilege != Privilege.UNRECOGNIZED)
          .collect(Collectors.toMap(Enum::name, privilege -> privilege));

  private RoleMessages() {}

  /**
   * Converts a request to a meta service message.
   *
   * @throws WeirException BAD_REQUEST listing all missing fields and unknown privileges
   */
  static Role toMessage(String tenant, String name, @Nullable RoleRequest request) {
    List<String> problems = new ArrayList<>();
    Role.Builder role = Role.newBuilder().setTenant(tenant).setName(name);
    if (request == null || request.members() == null || request.grants() == null) {
      problems.add("'members' and 'grants' are required and must be lists");
    } else {
      role.addAllMembers(request.members());
      for (int i = 0; i < request.grants().size(); i++) {
        role.addGrants(grant("grants[" + i + "]", request.grants().get(i), problems));
      }
    }
    if (!problems.isEmpty()) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          String.join("\n", problems),
          "Valid privileges are " + PRIVILEGES.keySet().stream().sorted().toList() + ".");
    }
    return role.build();
  }

  static RoleResponse toResponse(Role role, List<ClosedTable> closed, List<String> warnings) {
    return new RoleResponse(
        role.getName(),
        List.copyOf(role.getMembersList()),
        role.getGrantsList().stream().map(RoleMessages::toResponse).toList(),
        role.getVersion(),
        role.getManaged(),
        closed.stream()
            .filter(table -> table.getRole().equals(role.getName()))
            .map(table -> new ClosedTableEntry(table.getTable(), table.getReason()))
            .toList(),
        warnings);
  }

  private static Grant grant(String path, @Nullable GrantEntry requested, List<String> problems) {
    Grant.Builder grant = Grant.newBuilder();
    if (requested == null || requested.object() == null || requested.object().isBlank()) {
      problems.add(path + ".object is missing");
      return grant.build();
    }
    grant.setObject(requested.object());
    if (requested.privileges() == null || requested.privileges().isEmpty()) {
      problems.add(path + ".privileges is missing");
    } else {
      for (String name : requested.privileges()) {
        Privilege privilege = PRIVILEGES.get(String.valueOf(name).toUpperCase(Locale.ROOT));
        if (privilege == null) {
          problems.add(path + ".privileges: there is no privilege '" + name + "'");
        } else {
          grant.addPrivileges(privilege);
        }
      }
    }
    if (requested.rowFilter() != null) {
      grant.setRowFilter(requested.rowFilter());
    }
    if (requested.columnMasks() != null) {
      grant.putAllColumnMasks(requested.columnMasks());
    }
    return grant.build();
  }

  private static GrantEntry toResponse(Grant grant) {
    return new GrantEntry(
        grant.getObject(),
        grant.getPrivilegesList().stream().map(Enum::name).toList(),
        grant.getRowFilter().isEmpty() ? null : grant.getRowFilter(),
        grant.getColumnMasksCount() == 0 ? null : new TreeMap<>(grant.getColumnMasksMap()));
  }
}
