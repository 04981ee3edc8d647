package dev.weir.meta.service;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.ChangeRoleRequest;
import dev.weir.contracts.meta.v1.PrivilegeChange;
import dev.weir.contracts.meta.v1.RolePrivileges;
import dev.weir.meta.access.ObjectName;
import dev.weir.meta.catalog.CatalogCommit;
import dev.weir.meta.state.RecordParser;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.Versioned;
import dev.weir.meta.state.v1.RoleRecord;
import dev.weir.meta.state.v1.SqlTransactionRecord;
import java.util.List;

/**
 * The GRANT and REVOKE statements of one transaction. COMMIT applies them by name, after the
 * transaction's renames and drops. Valid only within one read of the state.
 */
record StagedPrivileges(StateView view, String tenant, SqlTransactionRecord.Builder transaction) {
  /** Maximum number of changes in one transaction, counting each role of a statement. */
  static final int CHANGES_MAX = 2000;

  void add(RolePrivileges request) {
    PrivilegeChange change = request.getChange();
    ObjectName.parse(change.getObject());
    RoleChange.checkPrivileges(change.getObject(), change.getPrivilegesList());
    if (transaction.getPrivilegeChangesCount() + request.getRolesCount() > CHANGES_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "a transaction can grant or revoke privileges at most " + CHANGES_MAX + " times",
          "Commit, and continue in another transaction.");
    }
    for (String role : request.getRolesList()) {
      Versioned<byte[]> found = view.find(StateKeys.role(tenant, role));
      if (found == null) {
        throw RoleStore.noRole(role);
      }
      transaction
          .addPrivilegeChangesBuilder()
          .setRole(role)
          .setRoleGeneration(RecordParser.parse(found.value(), RoleRecord.parser()).getGeneration())
          .setObject(change.getObject())
          .addAllPrivileges(change.getPrivilegesValueList())
          .setRevoke(request.getRevoke());
    }
  }

  /** Returns whether the transaction changes the privileges on exactly this object. */
  boolean affects(List<String> object) {
    return transaction.getPrivilegeChangesList().stream()
        .anyMatch(change -> ObjectName.parse(change.getObject()).levels().equals(object));
  }

  /** Refuses to move a name that a staged change refers to, which would redirect the change. */
  void requireUnaffected(List<String> object) {
    if (affects(object)) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "the transaction has changed the privileges on "
              + ScopedNames.text(object)
              + ", so it cannot use that name in a rename or drop",
          "Run GRANT and REVOKE after the renames and drops.");
    }
  }

  /** A role that was dropped in the meantime loses the change, as it would after the commit. */
  void addTo(CatalogCommit commit) {
    for (SqlTransactionRecord.PrivilegeChange staged : transaction.getPrivilegeChangesList()) {
      PrivilegeChange.Builder privileges =
          PrivilegeChange.newBuilder()
              .setObject(staged.getObject())
              .addAllPrivilegesValue(staged.getPrivilegesList());
      ChangeRoleRequest.Builder request = ChangeRoleRequest.newBuilder();
      RoleChange change =
          RoleChange.of(
              (staged.getRevoke() ? request.addRevoke(privileges) : request.addGrant(privileges))
                  .build());
      commit.changeRole(
          staged.getRole(),
          role -> role.getGeneration() == staged.getRoleGeneration() ? change.apply(role) : role);
    }
  }
}
