package dev.weir.content;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.crds.sharing.ContentGrant;
import dev.weir.crds.sharing.ContentPrivilege;
import dev.weir.crds.validation.Problem;
import dev.weir.database.Sharing;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of validating a resource before it is stored.
 *
 * @param folder folder path shown as a breadcrumb, or null
 * @param itemCount number of charts or cells
 * @param relations sorted {@code namespace.table} names of the relations that the resource reads
 * @param problems all validation problems; the resource is stored only if there are none
 * @param status the status to store, without conditions
 * @param sharing the roles that may view and edit the resource, by name rather than ID
 */
public record ContentValidation(
    String title,
    @Nullable String folder,
    int itemCount,
    List<String> relations,
    List<Problem> problems,
    JsonNode status,
    Sharing sharing) {

  /** Converts a resource's grants to its reader and editor roles. */
  public static Sharing sharing(List<ContentGrant> grants) {
    return new Sharing(
        grants.stream().map(ContentGrant::role).toList(),
        grants.stream()
            .filter(grant -> grant.privileges().contains(ContentPrivilege.UPDATE))
            .map(ContentGrant::role)
            .toList());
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
