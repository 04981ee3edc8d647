package dev.weir.contracts.caller;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.v1.CallerMessage;
import java.time.Instant;
import java.util.List;

/**
 * Converts a {@link Caller} to and from the message that components exchange. The token ID and the
 * kind describe one HTTP request, so they stay in the process that authenticated it. Stateless.
 */
public final class CallerMessages {
  private CallerMessages() {}

  public static CallerMessage encode(Caller caller) {
    CallerMessage.Builder message =
        CallerMessage.newBuilder()
            .setTenant(caller.tenant())
            .setId(caller.id())
            .setPrincipal(caller.principal())
            .setDisplayName(caller.displayName())
            .addAllRoles(caller.roles())
            .putAllRoleRevisions(caller.roleRevisions())
            .setAdmin(caller.admin())
            .putAllAttributes(UserAttributes.encode(caller.attributes()))
            .addAllLimitedBy(caller.limitedBy())
            .setUnattended(caller.unattended())
            .setHistoryDenied(caller.limits().historyDenied());
    if (caller.viewer() != null) {
      message.setViewer(caller.viewer());
    }
    SessionScope scope = caller.scope();
    if (scope.session() != null) {
      message.setSession(scope.session());
    }
    if (scope.transaction() != null) {
      message.setTransaction(scope.transaction());
    }
    if (scope.transactionStart() != null) {
      message.setTransactionStartEpochMillis(scope.transactionStart().toEpochMilli());
    }
    return message.build();
  }

  /**
   * Converts a message from a component.
   *
   * @throws WeirException BAD_REQUEST if the message has no ID
   */
  public static Caller decode(CallerMessage message) {
    return new Caller(
        message.getTenant(),
        message.getId(),
        message.getPrincipal(),
        message.getDisplayName(),
        List.copyOf(message.getRolesList()),
        message.getRoleRevisionsMap(),
        message.getAdmin(),
        UserAttributes.decode(message.getAttributesMap()),
        /* tokenId= */ "",
        Caller.Kind.REGULAR,
        new Caller.Limits(
            List.copyOf(message.getLimitedByList()),
            message.hasViewer() ? message.getViewer() : null,
            message.getUnattended(),
            message.getHistoryDenied()),
        new SessionScope(
            message.hasSession() ? message.getSession() : null,
            message.hasTransaction() ? message.getTransaction() : null,
            message.hasTransactionStartEpochMillis()
                ? Instant.ofEpochMilli(message.getTransactionStartEpochMillis())
                : null));
  }
}
