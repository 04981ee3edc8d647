package dev.weir.crds.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import dev.weir.crds.SpecDefaults;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The email recipients of a report. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(value = "has(self.to) || has(self.users)", message = "to or users is required")
public record MailRecipient(
    @Size(min = 1, max = 100)
        @JsonPropertyDescription(
            "Email addresses. If an address belongs to a Weir user, the report "
                + "contains the rows that this user may see; otherwise it contains the rows "
                + "that the report's owner may see.")
        List<@Size(min = 3, max = 320) String> to,
    @Size(min = 1, max = 100)
        @JsonPropertyDescription(
            "Names of Weir users. Each receives, at their own address, only the rows that they"
                + " may see, and can unsubscribe. A user who cannot open the content is skipped.")
        List<@Size(min = 1, max = Patterns.IDENTIFIER_MAX) String> users,
    @Size(max = 200)
        @JsonPropertyDescription("Subject of the email. Defaults to the report's title.")
        @Nullable String subject) {

  public MailRecipient {
    to = SpecDefaults.copyOf(to);
    users = SpecDefaults.copyOf(users);
  }
}
