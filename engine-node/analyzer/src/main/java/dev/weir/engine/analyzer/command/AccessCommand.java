package dev.weir.engine.analyzer.command;

import dev.weir.contracts.meta.v1.Privilege;
import java.util.List;
import java.util.Set;

/** Statements that manage users, roles and privileges. Administrators only. */
public sealed interface AccessCommand extends Command {

  /** A parsed {@code CREATE ROLE} statement. */
  record CreateRole(String role, boolean ifNotExists) implements AccessCommand {
    @Override
    public String kind() {
      return "CREATE ROLE";
    }
  }

  /** A parsed {@code DROP ROLE} statement. */
  record DropRole(String role, boolean ifExists) implements AccessCommand {
    @Override
    public String kind() {
      return "DROP ROLE";
    }
  }

  /** A parsed {@code CREATE USER} statement; {@code admin} grants every privilege. */
  record CreateUser(String user, boolean ifNotExists, boolean admin) implements AccessCommand {
    @Override
    public String kind() {
      return "CREATE USER";
    }
  }

  /** A parsed {@code DROP USER} statement. */
  record DropUser(String user, boolean ifExists) implements AccessCommand {
    @Override
    public String kind() {
      return "DROP USER";
    }
  }

  /**
   * A parsed {@code GRANT} or {@code REVOKE} of privileges.
   *
   * @param grant true to grant, false to revoke
   * @param object levels of the namespace or table name; empty for all objects
   * @param objectIsTable whether the object is a table, whose unqualified name resolves in the
   *     default namespace
   */
  record ChangeGrant(
      boolean grant,
      Set<Privilege> privileges,
      List<String> object,
      boolean objectIsTable,
      List<String> roles)
      implements AccessCommand {
    @Override
    public String kind() {
      return grant ? "GRANT" : "REVOKE";
    }
  }

  /** A parsed {@code GRANT ROLE … TO USER} or {@code REVOKE ROLE … FROM USER} statement. */
  record ChangeMembership(boolean grant, String role, String user) implements AccessCommand {
    @Override
    public String kind() {
      return grant ? "GRANT ROLE" : "REVOKE ROLE";
    }
  }
}
