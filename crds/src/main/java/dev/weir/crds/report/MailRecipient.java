package dev.weir.crds.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The email recipients of a report. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record MailRecipient(
    @Required
        @Size(min = 1, max = 100)
        @JsonPropertyDescription(
            "Email addresses. If an address is the name of a Weir user, the report "
                + "contains the rows that this user may see; otherwise it contains the rows "
                + "that the report's owner may see.")
        List<@Size(min = 3, max = 320) String> to,
    @Size(max = 200)
        @JsonPropertyDescription("Subject of the email. Defaults to the report's title.")
        @Nullable String subject) {

  public MailRecipient {
    to = SpecDefaults.copyOf(to);
  }
}
