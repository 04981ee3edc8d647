package dev.weir.crds.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Teams;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.TeamDefinition;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** A report destination in the warehouse's object store. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record BucketRecipient(
    @Required
        @Size(min = 1, max = 1000)
        @JsonPropertyDescription(
            "Key prefix of the report files. The date and time of the run are appended.")
        String prefix) {

  /**
   * Checks that the author may write to the prefix. A team is confined to {@code
   * reports/NAMESPACE}, where a user needs the team's role. Relies on the report's validation to
   * reject {@code ..} segments.
   *
   * @throws WeirException PERMISSION_DENIED
   */
  public void requireUsableBy(Caller author, List<TeamDefinition> teams) {
    String root = Teams.findNamespace(author.id()).map(team -> "reports/" + team + "/").orElse("");
    if (!(prefix + "/").startsWith(root)) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "The bucket prefix \"" + prefix + "\" is outside the team's directory.",
          "Use a prefix under " + root + ".");
    }
    for (TeamDefinition team : teams) {
      if ((prefix + "/").startsWith("reports/" + team.getNamespace() + "/")
          && !Teams.mayDeclare(author)
          && !author.roles().contains(team.getRole())) {
        throw new WeirException(
            ErrorCode.PERMISSION_DENIED,
            "The bucket prefix \""
                + prefix
                + "\" belongs to the team '"
                + team.getNamespace()
                + "'.",
            "Use another directory under reports/, or ask an administrator for the team's role.");
      }
    }
  }
}
