package dev.weir.engine.analyzer.command.parse;

import dev.weir.contracts.meta.ConnectionPrivileges;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.engine.analyzer.command.AccessCommand;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.sql.Token;
import dev.weir.sql.TokenCursor;
import dev.weir.sql.TokenSpan;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Parses statements about roles, users and privileges. Stateless. */
final class AccessParser {
  private static final Set<Privilege> ALL =
      EnumSet.of(
          Privilege.SELECT,
          Privilege.INSERT,
          Privilege.UPDATE,
          Privilege.DELETE,
          Privilege.CREATE,
          Privilege.ALTER,
          Privilege.DROP);

  private AccessParser() {}

  static Command createOrDrop(TokenCursor reader) {
    boolean create = reader.expectOneOf("CREATE", "DROP").equals("CREATE");
    boolean role = reader.expectOneOf("ROLE", "USER").equals("ROLE");
    boolean guarded = create ? reader.accept("IF", "NOT", "EXISTS") : reader.accept("IF", "EXISTS");
    String name = reader.name(role ? "the name of a role" : "the name of a user");
    if (role) {
      return create
          ? new AccessCommand.CreateRole(name, guarded)
          : new AccessCommand.DropRole(name, guarded);
    }
    if (!create) {
      return new AccessCommand.DropUser(name, guarded);
    }
    if (reader.peek().isWord("PASSWORD") || reader.peek().isWord("WITH")) {
      throw CommandParser.notSupported(
          reader,
          reader.peek(),
          "password authentication is not supported; users sign in with tokens",
          "Run CREATE USER " + name + ", then create a token: ./weir token --user " + name + ".");
    }
    return new AccessCommand.CreateUser(name, guarded, reader.accept("ADMIN"));
  }

  /**
   * Parses {@code GRANT SELECT, INSERT ON t TO ROLE r}, {@code GRANT ROLE r TO USER u} and the
   * corresponding REVOKE statements.
   */
  static Command grantOrRevoke(TokenCursor reader) {
    boolean grant = reader.expectOneOf("GRANT", "REVOKE").equals("GRANT");
    if (reader.accept("ROLE")) {
      String role = reader.name("the name of a role");
      reader.expect(grant ? "TO" : "FROM");
      reader.expect("USER");
      return new AccessCommand.ChangeMembership(grant, role, reader.name("the name of a user"));
    }
    Token first = reader.peek();
    Set<Privilege> privileges = privileges(reader);
    TokenSpan written = TokenSpan.of(reader.textFrom(first.start()));
    boolean execute = written.containsWord(List.of("EXECUTE"));
    reader.expect("ON");
    if (written.containsWord(List.of("USAGE")) && !SequenceParser.isGrantObject(reader)) {
      throw reader.error(
          first,
          "USAGE applies only to one sequence",
          "Write ON SEQUENCE name, or grant SELECT, INSERT, UPDATE, DELETE, CREATE, ALTER, DROP or ALL.");
    }
    if (execute && !MacroParser.isGrantObject(reader)) {
      throw reader.error(
          first,
          "EXECUTE applies only to one macro",
          "Write ON MACRO name. SELECT on a namespace covers its macros, and also its tables.");
    }
    boolean everything = reader.accept('*');
    boolean namespace =
        !everything
            && (reader.accept("NAMESPACE")
                || reader.accept("SCHEMA")
                || reader.accept("DATABASE")
                || acceptConnection(reader));
    List<String> object = List.of();
    if (namespace) {
      object = List.of(NameParser.namespace(reader).levels());
    } else if (MacroParser.isGrantObject(reader)) {
      reader.next();
      object = MacroParser.storedLevels(reader);
    } else if (EnumTypeParser.isGrantObject(reader)) {
      reader.next();
      object = EnumTypeParser.storedLevels(reader);
    } else if (SequenceParser.isGrantObject(reader)) {
      reader.next();
      object = SequenceParser.storedLevels(reader);
    } else if (!everything) {
      reader.accept("TABLE");
      object = reader.levels("a table, NAMESPACE name, or *");
    }
    reader.expect(grant ? "TO" : "FROM");
    if (reader.peek().isWord("USER")) {
      throw CommandParser.notSupported(
          reader,
          reader.peek(),
          "privileges can only be granted to roles, not to users",
          "Use a role: CREATE ROLE r, GRANT … TO ROLE r, GRANT ROLE r TO USER u.");
    }
    reader.accept("ROLE");
    if (!grant && first.isWord("ALL") && namespace && object.size() == 1) {
      // GRANT ALL omits the privileges on a connection, but REVOKE ALL must leave none.
      privileges = EnumSet.copyOf(privileges);
      privileges.addAll(ConnectionPrivileges.ALL);
    }
    List<String> roles = new ArrayList<>();
    do {
      roles.add(reader.name("the name of a role"));
    } while (reader.accept(','));
    return new AccessCommand.ChangeGrant(
        grant, privileges, object, !everything && !namespace, List.copyOf(roles));
  }

  /** Accepts the keyword CONNECTION, unless it is the name of a table or its namespace. */
  private static boolean acceptConnection(TokenCursor reader) {
    return reader.peek(1).isName()
        && !reader.peek(1).isWordIn(List.of("TO", "FROM"))
        && reader.accept("CONNECTION");
  }

  private static Optional<Privilege> acceptConnectionPrivilege(TokenCursor reader) {
    for (Privilege privilege : ConnectionPrivileges.ALL) {
      if (reader.accept(privilege.name()) || reader.accept(privilege.name().split("_", -1))) {
        return Optional.of(privilege);
      }
    }
    return Optional.empty();
  }

  private static Set<Privilege> privileges(TokenCursor reader) {
    if (reader.accept("ALL")) {
      reader.accept("PRIVILEGES");
      return ALL;
    }
    Set<Privilege> privileges = EnumSet.noneOf(Privilege.class);
    do {
      Optional<Privilege> onConnection = acceptConnectionPrivilege(reader);
      if (onConnection.isPresent()) {
        privileges.add(onConnection.get());
        continue;
      }
      Token token = reader.next();
      ALL.stream()
          .filter(
              privilege ->
                  token.isWord(privilege.name())
                      || (privilege == Privilege.INSERT && token.isWord("USAGE"))
                      || (privilege == Privilege.SELECT && token.isWord("EXECUTE")))
          .findFirst()
          .ifPresentOrElse(
              privileges::add,
              () -> {
                throw reader.error(
                    token,
                    "expected a privilege, found " + token.value(),
                    "Privileges are SELECT, INSERT, UPDATE, DELETE, CREATE, ALTER, DROP or ALL."
                        + " A connection also has NATIVE QUERY, READ FILES and WRITE FILES.");
              });
    } while (reader.accept(','));
    return privileges;
  }
}
