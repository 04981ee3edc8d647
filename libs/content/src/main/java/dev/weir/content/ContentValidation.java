package dev.weir.content;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.crds.sharing.ContentGrant;
import dev.weir.crds.sharing.ContentPrivilege;
import dev.weir.crds.sharing.Visibility;
import dev.weir.crds.validation.Problem;
import dev.weir.database.content.Sharing;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The result of validating a resource before it is stored.
 *
 * @param folder folder path shown as a breadcrumb, or null
 * @param itemCount number of charts or cells
 * @param relations sorted {@code namespace.table} names of the relations that the resource reads
 * @param problems all validation problems; the resource is stored only if there are none
 * @param status the status to store, without conditions
 * @param sharing the users and roles that may view and edit the resource, by name rather than ID
 */
public record ContentValidation(
    String title,
    @Nullable String folder,
    int itemCount,
    List<String> relations,
    List<Problem> problems,
    JsonNode status,
    Sharing sharing) {

  /** Converts the sharing fields of a resource. */
  public static Sharing sharing(@Nullable Visibility visibility, List<ContentGrant> grants) {
    Sharing.Audience audience =
        switch (visibility) {
          case PRIVATE -> Sharing.Audience.PRIVATE;
          case EVERYONE -> Sharing.Audience.EVERYONE;
          case null -> grants.isEmpty() ? Sharing.Audience.EVERYONE : Sharing.Audience.PRIVATE;
        };
    return new Sharing(audience, grants.stream().map(ContentValidation::grant).toList());
  }

  private static Sharing.Grant grant(ContentGrant grant) {
    return new Sharing.Grant(
        grant.user() != null,
        Objects.requireNonNullElse(grant.user(), grant.role()),
        grant.privileges().contains(ContentPrivilege.UPDATE));
  }

  /** Creates a validation result for a resource that all users may view. */
  public ContentValidation(
      String title,
      @Nullable String folder,
      int itemCount,
      List<String> relations,
      List<Problem> problems,
      JsonNode status) {
    this(title, folder, itemCount, relations, problems, status, Sharing.OPEN);
  }
}
