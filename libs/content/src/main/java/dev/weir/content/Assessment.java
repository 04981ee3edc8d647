package dev.weir.content;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.crds.sharing.ContentGrant;
import dev.weir.crds.sharing.ContentPrivilege;
import dev.weir.crds.validation.Problem;
import dev.weir.database.Sharing;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What was found out about a resource that somebody wants to store.
 *
 * @param title for people
 * @param folder breadcrumb; null: none
 * @param parts charts or cells
 * @param relations tables and views that it reads, {@code namespace.table}, sorted
 * @param problems everything that is wrong; it is stored only when there is nothing
 * @param status what its status shall be, without conditions
 * @param sharing who else may see and change it, with role names instead of ids
 */
public record Assessment(
    String title,
    @Nullable String folder,
    int parts,
    List<String> relations,
    List<Problem> problems,
    JsonNode status,
    Sharing sharing) {

  /** Who may see and change an object with these grants. */
  public static Sharing sharing(List<ContentGrant> grants) {
    return new Sharing(
        grants.stream().map(ContentGrant::role).toList(),
        grants.stream()
            .filter(grant -> grant.privileges().contains(ContentPrivilege.UPDATE))
            .map(ContentGrant::role)
            .toList());
  }

  /** The same of an object that everybody may see. */
  public Assessment(
      String title,
      @Nullable String folder,
      int parts,
      List<String> relations,
      List<Problem> problems,
      JsonNode status) {
    this(title, folder, parts, relations, problems, status, Sharing.OPEN);
  }
}
