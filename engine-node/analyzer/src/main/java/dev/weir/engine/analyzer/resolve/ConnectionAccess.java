package dev.weir.engine.analyzer.resolve;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.ConnectionPrivileges;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import java.util.List;

/**
 * Checks the {@link ConnectionPrivileges}, without revealing whether a connection exists.
 * Stateless.
 */
public final class ConnectionAccess {
  private ConnectionAccess() {}

  /**
   * Checks that the caller and all users who limit the caller may use a privilege.
   *
   * @throws WeirException PERMISSION_DENIED
   */
  public static void require(
      RelationSource relations, Caller caller, String connection, Privilege privilege) {
    if (caller.admin() && caller.limitedBy().isEmpty()) {
      return;
    }
    RelationName view = new RelationName(connection, ConnectionPrivileges.viewName(privilege, ""));
    require(relations.resolve(caller, List.of(view)).getRelations(0), caller, privilege);
  }

  static void require(Relation view, Caller caller, Privilege privilege) {
    String connection = RelationName.of(view.getName()).namespace();
    String name = ConnectionPrivileges.sql(privilege);
    String refusal =
        caller.principal() + " may not use " + name + " on the connection " + connection;
    if (!view.getPolicy().getClosed().isEmpty()) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          refusal + ", because " + view.getPolicy().getClosed(),
          "Query the connection's tables instead.");
    }
    // A stored view of this name must never confer the privilege.
    if (!view.getMetadataLocation().isEmpty()
        || !view.getPolicy().getPrivilegesList().contains(Privilege.SELECT)) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          refusal,
          "Ask an administrator to run GRANT "
              + name
              + " ON CONNECTION "
              + connection
              + " TO ROLE …."
              + (caller.limitedBy().isEmpty()
                  ? ""
                  : " The statement's authors need the privilege too."));
    }
  }
}
