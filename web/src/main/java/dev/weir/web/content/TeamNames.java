package dev.weir.web.content;

import dev.weir.content.Slug;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Teams;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.TeamDirectory;
import dev.weir.crds.ApiGroup;
import java.util.regex.Pattern;

/**
 * Reserves the names in a team's namespace for its resources. Names with a random suffix stay
 * available, because a user's draft or report must be in the namespace of its source.
 */
final class TeamNames {
  private static final Pattern GENERATED = Pattern.compile(".+-[0-9a-f]{8}");

  private TeamNames() {}

  static boolean isReserved(Caller caller, Slug slug, TeamDirectory teams) {
    return !Teams.mayDeclare(caller)
        // The web app creates the content of all users there.
        && !slug.namespace().equals(ApiGroup.DEFAULT_NAMESPACE)
        && !GENERATED.matcher(slug.name()).matches()
        && teams.find(slug.namespace()).isPresent();
  }

  /** Has the code of a taken name, on which the web app tries a random suffix. */
  static WeirException reserved(Slug slug) {
    return new WeirException(
        ErrorCode.COMMIT_CONFLICT,
        "The name '%s' is reserved for the team '%s'.".formatted(slug.text(), slug.namespace()),
        "Use the namespace 'default', or end the name with '-' and 8 random hexadecimal digits.");
  }
}
