package dev.weir.crds.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.Teams;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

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
   * reports/NAMESPACE}. Relies on the report's validation to reject {@code ..} segments.
   *
   * @throws WeirException PERMISSION_DENIED
   */
  public void requireUsableBy(Caller author) {
    String root = Teams.findNamespace(author.id()).map(team -> "reports/" + team + "/").orElse("");
    if (!(prefix + "/").startsWith(root)) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "The bucket prefix \"" + prefix + "\" is outside the team's directory.",
          "Use a prefix under " + root + ".");
    }
  }
}
