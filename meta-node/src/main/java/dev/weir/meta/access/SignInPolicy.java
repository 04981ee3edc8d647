package dev.weir.meta.access;

import dev.weir.contracts.config.WebConfig;
import dev.weir.contracts.meta.OidcScopes;
import dev.weir.contracts.meta.v1.OidcSettings;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.meta.state.RecordParser;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.Versioned;
import dev.weir.meta.state.v1.ProviderAccount;
import java.util.Collections;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The warehouse settings that govern users of the identity provider.
 *
 * @param oidc null if single sign-on is off
 * @param sessionMillis the lifetime of a token that a sign-in issues
 * @param groupsMillis how long a user's groups count after the provider confirmed them
 * @param version the log entry that stored the settings; 0 if there are none
 */
public record SignInPolicy(
    @Nullable OidcSettings oidc, long sessionMillis, long groupsMillis, long version) {

  /** Reads the policy, reusing {@code known} if the settings have not changed since. */
  static SignInPolicy read(StateView view, @Nullable SignInPolicy known) {
    Versioned<byte[]> stored = view.find(StateKeys.warehouseSettings());
    long version = stored == null ? 0 : stored.changedAt();
    if (known != null && known.version == version) {
      return known;
    }
    return of(
        RecordParser.parse(
            stored == null ? new byte[0] : stored.value(), WarehouseSettings.parser()),
        version);
  }

  private static SignInPolicy of(WarehouseSettings settings, long version) {
    long session =
        settings.getSessionLifetimeMillis() > 0
            ? settings.getSessionLifetimeMillis()
            : WebConfig.SESSION_LIFETIME_MILLIS_DEFAULT;
    long configured = settings.getOidc().getRolesLifetimeMillis();
    long groups = configured > 0 ? configured : session;
    return new SignInPolicy(
        settings.hasOidc() ? settings.getOidc() : null, Math.min(session, groups), groups, version);
  }

  /** Returns whether an account's groups are expected to be renewed before they expire. */
  boolean renews(ProviderAccount account) {
    return oidc != null
        && OidcScopes.isOffline(oidc)
        && !account.getSealedRefreshToken().isEmpty()
        && account.getRenewalFailure().isEmpty();
  }

  /** Returns an account's groups; none if its issuer is no longer the configured one. */
  GroupMembership membership(ProviderAccount account, long nowMillis) {
    if (oidc == null || !oidc.getIssuerUrl().equals(account.getIssuer())) {
      return new GroupMembership(Set.of(), false, false, Long.MAX_VALUE, version);
    }
    Set<String> groups = Set.copyOf(account.getGroupsList());
    boolean admin = !Collections.disjoint(groups, oidc.getAdminGroupsList());
    long expires = account.getConfirmedMillis() + groupsMillis;
    return new GroupMembership(groups, admin, nowMillis >= expires, expires, version);
  }
}
