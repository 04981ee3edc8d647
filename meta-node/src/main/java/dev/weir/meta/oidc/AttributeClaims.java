package dev.weir.meta.oidc;

import dev.weir.contracts.caller.UserAttributes;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.OidcSettings;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads the claims that provide user attributes. Stateless. */
final class AttributeClaims {
  private AttributeClaims() {}

  /**
   * Returns the values by claim, without the claims that are absent or empty.
   *
   * @throws WeirException UNAUTHENTICATED if a claim cannot be an attribute. Using only some of its
   *     values would silently change the user's rows
   */
  static Map<String, List<String>> read(OidcSettings settings, Map<String, ?> claims) {
    Map<String, String> paths = settings.getAttributeClaimsMap();
    Map<String, List<?>> stated = new TreeMap<>();
    paths.forEach(
        (name, path) -> stated.put(name, values(VerifiedIdentity.findInline(claims, path))));
    Map<String, List<String>> byClaim = new TreeMap<>();
    try {
      UserAttributes.check(stated)
          .forEach(
              (name, values) -> byClaim.put(paths.get(name), values.stream().sorted().toList()));
    } catch (WeirException invalid) {
      throw new WeirException(
          ErrorCode.UNAUTHENTICATED,
          "The provider's claims cannot be used as user attributes. " + invalid.getMessage(),
          "Ask an administrator to check spec.auth.oidc.attributeClaims.",
          invalid);
    }
    return byClaim;
  }

  private static List<?> values(@Nullable Object claim) {
    List<?> values = claim instanceof List<?> list ? list : Collections.singletonList(claim);
    return values.stream()
        .filter(value -> value != null && !value.equals(""))
        .<Object>map(
            value ->
                value instanceof Long || value instanceof Integer || value instanceof Boolean
                    ? value.toString()
                    : value)
        .toList();
  }
}
