package dev.weir.contracts.meta;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.UserAttributes;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.ListRelationsRequest;
import dev.weir.contracts.meta.v1.ResolveRequest;
import dev.weir.contracts.meta.v1.Scope;
import java.util.List;
import java.util.Objects;

/**
 * The conventions that gateways and the meta service share for a scope: a caller's session and
 * transaction. Stateless.
 */
public final class Scopes {
  /** The namespace in which a session sees its own temporary tables. */
  public static final String TEMPORARY = "pg_temp";

  /**
   * Starts the name of the folder, next to a table's metadata files, that holds the versions that
   * one transaction has staged. The folder is deleted when the transaction ends.
   */
  public static final String STAGING_FOLDER = "staged-";

  private Scopes() {}

  /** Returns whether the levels name the namespace of temporary tables. */
  public static boolean isTemporary(List<String> namespace) {
    return namespace.size() == 1 && namespace.getFirst().equalsIgnoreCase(TEMPORARY);
  }

  /** Returns whether the caller has a session or a transaction. */
  public static boolean has(Caller caller) {
    return caller.scope().session() != null || caller.inTransaction();
  }

  /**
   * Returns the caller's scope.
   *
   * @throws WeirException TRANSACTION_NOT_FOUND for an empty ID, which would mean no transaction
   */
  public static Scope of(Caller caller) {
    if ("".equals(caller.scope().transaction())) {
      throw transactionNotFound();
    }
    return Scope.newBuilder()
        .setTenant(caller.tenant())
        .setPrincipal(caller.principal())
        .setSession(Objects.requireNonNullElse(caller.scope().session(), ""))
        .setTransaction(Objects.requireNonNullElse(caller.scope().transaction(), ""))
        .build();
  }

  /** Starts a request to resolve names as the caller, in the caller's scope. */
  public static ResolveRequest.Builder resolve(Caller caller) {
    ResolveRequest.Builder request =
        ResolveRequest.newBuilder()
            .setTenant(caller.tenant())
            .setPrincipal(caller.principal())
            .addAllLimitedBy(caller.limitedBy());
    if (caller.principal().startsWith(Caller.ROLE_PREFIX)) {
      request.putAllGuestAttributes(UserAttributes.encode(caller.attributes()));
    }
    return has(caller) ? request.setScope(of(caller)) : request;
  }

  /** Starts a request to list relations as the caller, in the caller's scope. */
  public static ListRelationsRequest.Builder list(Caller caller) {
    ListRelationsRequest.Builder request =
        ListRelationsRequest.newBuilder()
            .setTenant(caller.tenant())
            .setPrincipal(caller.principal())
            .addAllLimitedBy(caller.limitedBy());
    return has(caller) ? request.setScope(of(caller)) : request;
  }

  /** Returns the error for a transaction that is not open. */
  public static WeirException transactionNotFound() {
    return new WeirException(
        ErrorCode.TRANSACTION_NOT_FOUND,
        "the transaction is not open: it has ended, or it was rolled back after the idle timeout",
        "Send ROLLBACK, then run the transaction again from BEGIN.");
  }
}
