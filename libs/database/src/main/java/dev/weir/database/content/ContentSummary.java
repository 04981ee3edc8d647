package dev.weir.database.content;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Ids;
import dev.weir.database.identity.ContentIdentity;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The metadata of a dashboard or notebook without its full definition, for lists and search.
 *
 * @param key the object's key
 * @param title the display title
 * @param folder the folder path; may be null
 * @param parts number of charts or cells
 * @param relations the tables and views that it reads, as {@code namespace.table}
 * @param version starts at 1 and increases with each change
 * @param ownerId the user who created it
 * @param createdEpochMillis creation time
 * @param updatedEpochMillis time of the last change
 * @param sharing its own sharing; see {@link #effectiveSharing}
 * @param authorship its last authors, who determine the permissions of its automatic runs
 * @param identity its ID and its references
 * @param inherited the grants of its folder when it was read; not stored with the object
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
    Authorship authorship,
    ContentIdentity identity,
    FolderGrants inherited) {

  /** Creates a summary that is to be stored, or whose folder has no grant list. */
  public ContentSummary(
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
      Authorship authorship,
      ContentIdentity identity) {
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
        sharing,
        authorship,
        identity,
        FolderGrants.NONE);
  }

  /**
   * Returns the users and roles that may view and edit the object, including through its folder.
   */
  public Sharing effectiveSharing() {
    return inherited.applyTo(sharing);
  }

  /** Returns the object's ID; see {@link ContentIdentity}. */
  public String id() {
    return identity.id();
  }

  /** Returns the owner's user name. */
  public String owner() {
    return Ids.name(ownerId);
  }

  /** Returns whether the caller is the owner or an administrator. */
  public boolean isOwnedBy(Caller caller) {
    return caller.isAdminOr(ownerId);
  }

  /** Returns whether the caller may view the object. A report cannot be shared. */
  public boolean mayRead(Caller caller) {
    return isOwnedBy(caller)
        || (key.kind() != ContentKind.REPORT && effectiveSharing().allowsReading(caller));
  }

  /** Returns whether the caller must not learn that the object exists. */
  public boolean isHiddenFrom(Caller caller) {
    return effectiveSharing().audience() == Sharing.Audience.PRIVATE && !mayRead(caller);
  }

  /** Returns whether the caller may edit the object. */
  public boolean mayEdit(Caller caller) {
    return isOwnedBy(caller) || effectiveSharing().allowsEditing(caller);
  }
}
