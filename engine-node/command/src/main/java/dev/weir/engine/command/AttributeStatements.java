package dev.weir.engine.command;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.UserAttributes;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.v1.ChangePrincipalRequest;
import dev.weir.contracts.meta.v1.ListPrincipalsRequest;
import dev.weir.contracts.meta.v1.Principal;
import dev.weir.engine.analyzer.command.AccessCommand;
import dev.weir.engine.analyzer.command.CommandOutput;
import java.util.List;

/** Runs the statements that change and list user attributes. Stateless. */
final class AttributeStatements {
  private AttributeStatements() {}

  static CommandOutput alter(MetaServiceCalls meta, AccessCommand.AlterUser alter, Caller admin) {
    ChangePrincipalRequest request =
        ChangePrincipalRequest.newBuilder()
            .setTenant(admin.tenant())
            .setName(alter.user())
            .putAllAttributes(UserAttributes.encodeChanges(alter.attributes()))
            .setReplaceAttributes(alter.unsetAll())
            .build();
    Principal user = meta.call(stub -> stub.changePrincipal(request));
    List<String> claimed =
        UserAttributes.of(user).keySet().stream()
            .filter(name -> !user.containsAssignedAttributes(name))
            .toList();
    return CommandOutput.status(
        "user "
            + alter.user()
            + " altered"
            + (claimed.isEmpty()
                ? ""
                : "; the identity provider still sets " + String.join(", ", claimed)));
  }

  /** Lists one row for each value. Only administrators see other users. */
  static CommandOutput show(MetaServiceCalls meta, Caller caller) {
    ListPrincipalsRequest request =
        ListPrincipalsRequest.newBuilder()
            .setTenant(caller.tenant())
            .setName(caller.admin() ? "" : caller.principal())
            .build();
    CommandOutput result = new CommandOutput();
    for (Principal user : meta.call(stub -> stub.listPrincipals(request)).getPrincipalsList()) {
      UserAttributes.of(user)
          .forEach(
              (name, values) -> {
                String source = user.containsAssignedAttributes(name) ? "administrator" : "claim";
                values.forEach(value -> result.add(user.getName(), name, value, source));
              });
    }
    return result;
  }
}
