package dev.weir.contracts.caller;

import java.util.Optional;

/**
 * The principals of teams. A team is a Kubernetes namespace to which the Warehouse gives a role.
 * Its principal is derived from the warehouse's settings, so it cannot sign in, hold a token or
 * join another role.
 */
public final class Teams {
  /** The prefix of a team's principal: {@code team/sales}. */
  public static final String PREFIX = "team/";

  /**
   * The secret in the workers' secret folder that holds the teams' keys. No Secret has this name.
   */
  public static final String SECRETS = "_teams";

  /** No user has this generation, including one that an earlier release gave a team's name. */
  private static final int GENERATION = -1;

  private Teams() {}

  /** Returns the name of a team's principal. */
  public static String principal(String namespace) {
    return PREFIX + namespace;
  }

  /** Returns the ID of a team's principal, which outlasts a removal and a change of the role. */
  public static String id(String namespace) {
    return Ids.of(principal(namespace), GENERATION);
  }

  /** Returns the namespace of the team with this principal ID; empty for a user or guest. */
  public static Optional<String> findNamespace(String principalId) {
    return Optional.of(Ids.name(principalId))
        .filter(name -> name.startsWith(PREFIX))
        .map(name -> name.substring(PREFIX.length()))
        .filter(namespace -> id(namespace).equals(principalId));
  }

  public static boolean isTeam(String principalId) {
    return findNamespace(principalId).isPresent();
  }

  /** Returns whether the caller applies resources: an administrator or a team. */
  public static boolean mayDeclare(Caller caller) {
    return caller.admin() || isTeam(caller.id());
  }

  /**
   * Returns the key in {@link #SECRETS} for a key of a team's Secret. It is unambiguous, because no
   * Kubernetes name contains an underscore.
   */
  public static String secretKey(String namespace, String secret, String key) {
    return namespace + "_" + secret + "_" + key;
  }
}
