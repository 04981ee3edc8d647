package dev.weir.meta.access;

import dev.weir.contracts.caller.UserAttributes;
import dev.weir.contracts.meta.v1.AttributeValues;
import dev.weir.contracts.meta.v1.OidcSettings;
import dev.weir.meta.state.v1.ProviderAccount;
import dev.weir.meta.state.v1.StringList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Converts user attributes and claims to and from their stored form. Stateless. */
public final class StoredAttributes {
  private StoredAttributes() {}

  /** Returns a mutable copy of stored values. */
  public static Map<String, List<String>> read(Map<String, StringList> stored) {
    Map<String, List<String>> attributes = new TreeMap<>();
    stored.forEach((name, list) -> attributes.put(name, List.copyOf(list.getValuesList())));
    return attributes;
  }

  /** Returns the stored form. */
  public static Map<String, StringList> write(Map<String, List<String>> attributes) {
    Map<String, StringList> stored = new TreeMap<>();
    attributes.forEach(
        (name, values) -> stored.put(name, StringList.newBuilder().addAllValues(values).build()));
    return stored;
  }

  /** Applies and validates changes. An entry without values removes the attribute. */
  public static Map<String, StringList> change(
      Map<String, StringList> before, Map<String, AttributeValues> changes) {
    Map<String, List<String>> after = read(before);
    after.putAll(UserAttributes.decode(changes));
    return write(UserAttributes.check(after));
  }

  /** Returns an account's attributes; none if its issuer is no longer the configured one. */
  static Map<String, List<String>> fromClaims(
      ProviderAccount account, @Nullable OidcSettings oidc) {
    Map<String, List<String>> attributes = new TreeMap<>();
    if (oidc != null && oidc.getIssuerUrl().equals(account.getIssuer())) {
      Map<String, List<String>> claims = read(account.getClaimsMap());
      oidc.getAttributeClaimsMap()
          .forEach((name, claim) -> attributes.put(name, claims.getOrDefault(claim, List.of())));
      attributes.values().removeIf(List::isEmpty);
    }
    return attributes;
  }
}
