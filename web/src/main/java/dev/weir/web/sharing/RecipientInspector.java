package dev.weir.web.sharing;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.database.content.Sharing;
import dev.weir.web.api.sharing.SharingGrant;
import dev.weir.web.api.sharing.SharingRecipient;
import dev.weir.web.catalog.CatalogService;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Finds out whether the recipients of an object exist and may read its tables. Thread-safe. */
public final class RecipientInspector {
  /** Maximum number of statements of a saved query whose tables are looked up. */
  private static final int STATEMENTS_MAX = 20;

  private final UserDirectory users;
  private final CatalogService catalog;
  private final QueryGateway gateway;

  public RecipientInspector(UserDirectory users, CatalogService catalog, QueryGateway gateway) {
    this.users = users;
    this.catalog = catalog;
    this.gateway = gateway;
  }

  /**
   * Describes the recipient of each grant.
   *
   * @param tables the tables of the object; those that the caller cannot see are not reported
   */
  List<SharingRecipient> inspect(Caller caller, List<Sharing.Grant> grants, List<String> tables) {
    List<String> visible = new ArrayList<>(grants.isEmpty() ? List.of() : tables);
    if (!visible.isEmpty()) {
      visible.retainAll(catalog.listNames(caller));
    }
    return grants.stream().map(grant -> inspect(caller.tenant(), grant, visible)).toList();
  }

  /** Returns the tables that the valid statements of a script read. */
  List<String> listTables(Caller caller, String script) {
    List<String> whole = describe(caller, script);
    return !whole.isEmpty()
        ? whole
        : Arrays.stream(script.split(";", STATEMENTS_MAX))
            .filter(statement -> !statement.isBlank())
            .flatMap(statement -> describe(caller, statement).stream())
            .distinct()
            .toList();
  }

  private SharingRecipient inspect(String tenant, Sharing.Grant grant, List<String> tables) {
    Optional<Caller> recipient =
        grant.user() ? users.find(tenant, grant.id()) : users.findGuest(tenant, grant.id());
    List<String> missing = new ArrayList<>(recipient.isEmpty() ? List.of() : tables);
    if (!missing.isEmpty()) {
      missing.removeAll(catalog.listNames(recipient.get()));
    }
    String name = grant.name();
    return new SharingRecipient(
        new SharingGrant(grant.user() ? name : null, grant.user() ? null : name, grant.editor()),
        recipient
            .map(Caller::displayName)
            .filter(shown -> grant.user() && !shown.isEmpty())
            .orElse(name),
        recipient.isPresent(),
        missing);
  }

  private List<String> describe(Caller caller, String statement) {
    try {
      return gateway
          .describe(QueryRequest.of(caller, statement, Origin.of(Origin.Kind.SYSTEM)))
          .tables();
    } catch (WeirException e) {
      if (e.code() == ErrorCode.UNAVAILABLE) {
        throw e;
      }
      return List.of();
    }
  }
}
