package dev.weir.database;

import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.Ids;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A dashboard or notebook without its resource, for lists and search.
 *
 * @param key what names it
 * @param title for people
 * @param folder breadcrumb; null: none
 * @param parts charts or cells
 * @param relations tables and views that it reads, {@code namespace.table}
 * @param version 1 for the first, one more with each change
 * @param ownerId the user who created it
 * @param createdEpochMillis when it was made
 * @param updatedEpochMillis when it last changed
 * @param sharing who else may see and change it
 * @param authorship determines the permissions with which it runs unattended
 */
public record ContentSummary(
    ContentKey key,
    String title,
    @Nullable String folder,
    int parts,
    List<String> relations,
    long version,
    String ownerId,
    long createdEpochMillis,
    long updatedEpochMillis,
    Sharing sharing,
    Authorship authorship) {

  /** The same of an object that everybody may see. */
  public ContentSummary(
      ContentKey key,
      String title,
      @Nullable String folder,
      int parts,
      List<String> relations,
      long version,
      String ownerId,
      long createdEpochMillis,
      long updatedEpochMillis) {
    this(
        key,
        title,
        folder,
        parts,
        relations,
        version,
        ownerId,
        createdEpochMillis,
        updatedEpochMillis,
        Sharing.OPEN,
        new Authorship(List.of(ownerId), updatedEpochMillis));
  }

  /** The name of its owner. */
  public String owner() {
    return Ids.name(ownerId);
  }

  /** Whether it is the caller's, as everything is an administrator's. */
  public boolean isOwnedBy(Caller caller) {
    return caller.isAdminOr(ownerId);
  }

  /** Whether the caller may see it. */
  public boolean mayRead(Caller caller) {
    return sharing.readers().isEmpty()
        || isOwnedBy(caller)
        || sharing.readers().stream().anyMatch(caller::hasRole);
  }

  /** Whether the caller may change it. */
  public boolean mayEdit(Caller caller) {
    return isOwnedBy(caller) || sharing.editors().stream().anyMatch(caller::hasRole);
  }
}
