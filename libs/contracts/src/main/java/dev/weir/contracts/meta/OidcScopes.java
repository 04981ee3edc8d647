package dev.weir.contracts.meta;

import dev.weir.contracts.meta.v1.OidcSettings;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The scopes that a client requests from the identity provider to use Weir. */
public final class OidcScopes {
  /** The scope that requests a refresh token. */
  public static final String OFFLINE = "offline_access";

  private static final String OPENID = "openid";
  private static final List<String> NAME_SCOPES = List.of("profile", "email");

  /**
   * The issuer of Amazon Cognito ends with the ID of a user pool. Cognito returns the user's
   * attributes for {@code openid} alone, and refuses scopes that the app client does not allow.
   */
  private static final Pattern COGNITO = Pattern.compile(".*/[a-z]+(-[a-z]+)+-[0-9]+_\\w+");

  private OidcScopes() {}

  /**
   * Returns {@code openid}, the configured scopes and, unless those contain a choice among the
   * standard scopes, the scopes that release a user name.
   *
   * @param offered whether the provider has a scope; not consulted for configured scopes
   */
  public static List<String> of(OidcSettings settings, Predicate<String> offered) {
    List<String> configured = configured(settings);
    Set<String> scopes = new LinkedHashSet<>(List.of(OPENID));
    if (!configured.contains(OPENID)
        && NAME_SCOPES.stream().noneMatch(configured::contains)
        && !COGNITO.matcher(settings.getIssuerUrl()).matches()) {
      NAME_SCOPES.stream().filter(offered).forEach(scopes::add);
    }
    scopes.addAll(configured);
    if (isGoogle(settings) || COGNITO.matcher(settings.getIssuerUrl()).matches()) {
      // Both refuse the scope, and issue refresh tokens without it.
      scopes.remove(OFFLINE);
    }
    return List.copyOf(scopes);
  }

  /** Returns whether Weir stores refresh tokens, and renews the groups of absent users. */
  public static boolean isOffline(OidcSettings settings) {
    return configured(settings).contains(OFFLINE);
  }

  public static boolean isGoogle(OidcSettings settings) {
    return settings.getIssuerUrl().equals("https://accounts.google.com");
  }

  private static List<String> configured(OidcSettings settings) {
    return settings.getScopesList().stream()
        .flatMap(Pattern.compile("\\s+")::splitAsStream)
        .filter(scope -> !scope.isEmpty())
        .toList();
  }
}
