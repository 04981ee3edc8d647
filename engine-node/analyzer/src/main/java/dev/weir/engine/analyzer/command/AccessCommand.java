package dev.weir.engine.analyzer.command;

import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.owner.ManagedKind;
import dev.weir.engine.analyzer.command.Descriptor.Retry;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Statements that manage users, roles and privileges. Administrators only. */
public sealed interface AccessCommand extends WarehouseCommand {

  /** A parsed {@code CREATE ROLE} statement. */
  record CreateRole(String role, boolean ifNotExists) implements AccessCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.immediateDdl("CREATE ROLE", Audit.TEXT, Target.NONE);
    }
  }

  /** A parsed {@code DROP ROLE} statement. */
  record DropRole(String role, boolean ifExists) implements AccessCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.immediateDdl("DROP ROLE", Audit.TEXT, Target.named(ManagedKind.ROLE, role));
    }
  }

  /** A parsed {@code CREATE USER} statement; {@code admin} grants every privilege. */
  record CreateUser(String user, boolean ifNotExists, boolean admin) implements AccessCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.immediateDdl("CREATE USER", Audit.TEXT, Target.NONE);
    }
  }

  /**
   * A parsed {@code ALTER USER} statement.
   *
   * @param attributes an empty list removes the attribute
   * @param unsetAll whether all attributes are removed
   */
  record AlterUser(String user, Map<String, List<String>> attributes, boolean unsetAll)
      implements AccessCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.immediateDdl("ALTER USER", Audit.TEXT, Target.NONE);
    }
  }

  /** A parsed {@code DROP USER} statement. */
  record DropUser(String user, boolean ifExists) implements AccessCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.immediateDdl("DROP USER", Audit.TEXT, Target.named(ManagedKind.USER, user));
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
    public Descriptor descriptor() {
      return Descriptor.transactionalDdl(
          grant ? "GRANT" : "REVOKE", new Target.Named(ManagedKind.ROLE, roles), Retry.NEVER);
    }
  }

  /** A parsed {@code GRANT ROLE … TO USER} or {@code REVOKE ROLE … FROM USER} statement. */
  record ChangeMembership(boolean grant, String role, String user) implements AccessCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.immediateDdl(
          grant ? "GRANT ROLE" : "REVOKE ROLE", Audit.TEXT, Target.named(ManagedKind.ROLE, role));
    }
  }
}
