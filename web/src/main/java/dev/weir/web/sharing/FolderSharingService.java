package dev.weir.web.sharing;

import dev.weir.content.ContentValidation;
import dev.weir.content.SharingBinder;
import dev.weir.content.SharingChange;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.crds.Patterns;
import dev.weir.crds.sharing.Visibility;
import dev.weir.database.activity.AuditLog;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.FolderGrants;
import dev.weir.database.content.FolderRepository;
import dev.weir.database.content.Sharing;
import dev.weir.database.identity.ContentKind;
import dev.weir.web.api.sharing.FolderSharing;
import dev.weir.web.api.sharing.FolderSharingRequest;
import dev.weir.web.api.sharing.SharingRequest;
import dev.weir.web.content.ContentChanges;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads and changes the grant lists of folders. Only administrators change them, because a folder
 * has no owner and its list shares the objects of other users. Thread-safe.
 */
public final class FolderSharingService {
  /** Every listing of content reads all of a tenant's lists. */
  private static final int LISTS_MAX = 1_000;

  private final ContentRepository contents;
  private final FolderRepository folders;
  private final ContentChanges changes;
  private final UserDirectory users;
  private final RecipientInspector inspector;
  private final AuditLog audit;

  public FolderSharingService(
      ContentRepository contents,
      ContentChanges changes,
      UserDirectory users,
      RecipientInspector inspector,
      AuditLog audit) {
    this.contents = contents;
    this.folders = contents.folders();
    this.changes = changes;
    this.users = users;
    this.inspector = inspector;
    this.audit = audit;
  }

  /** Lists the sorted paths of the folders that have a grant list and that the caller may view. */
  public List<String> list(Caller caller) {
    Map<String, Sharing> all = folders.list(caller.tenant());
    return all.keySet().stream()
        .filter(path -> FolderGrants.of(path, all).mayRead(caller))
        .sorted()
        .toList();
  }

  /**
   * Returns the lists that apply to a folder.
   *
   * @throws WeirException BAD_REQUEST
   */
  public FolderSharing read(Caller caller, @Nullable String folder) {
    String path = normalize(folder);
    FolderGrants grants = folders.load(caller.tenant(), path);
    List<FolderSharing.FolderGrantList> lists = new ArrayList<>();
    if (grants.mayRead(caller)) {
      grants
          .lists()
          .forEach(
              (source, list) ->
                  lists.add(
                      new FolderSharing.FolderGrantList(
                          source, inspector.inspect(caller, list.grants(), List.of()))));
    }
    return new FolderSharing(
        path, grants.isRestricted(), lists, caller.admin() && caller.viewer() == null);
  }

  /**
   * Creates or replaces a folder's list.
   *
   * @throws WeirException BAD_REQUEST, PERMISSION_DENIED, or INVALID_RESOURCE for an unknown user
   */
  public FolderSharing put(
      Caller caller, @Nullable String folder, @Nullable FolderSharingRequest request) {
    requireAdmin(caller);
    String path = normalize(folder);
    if (request == null || request.grants() == null) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The request must contain 'grants'.",
          "Send {\"grants\": [{\"role\": \"…\", \"editor\": false}]}.");
    }
    Sharing wanted =
        ContentValidation.sharing(
            Visibility.PRIVATE,
            SharingRequests.toGrants(new SharingRequest(Visibility.PRIVATE, request.grants())));
    Map<String, Sharing> all = folders.list(caller.tenant());
    if (all.size() >= LISTS_MAX && !all.containsKey(path)) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "At most " + LISTS_MAX + " folders can have a grant list.",
          "Remove unused lists, or share a parent folder.");
    }
    Sharing before = all.getOrDefault(path, Sharing.OPEN);
    Sharing after = SharingBinder.bind(users, caller.tenant(), wanted, before);
    folders.put(caller.tenant(), path, after);
    announce(caller, path, SharingChange.describe("Folder " + path, before, after));
    return read(caller, path);
  }

  /**
   * Removes a folder's list, if it has one.
   *
   * @throws WeirException BAD_REQUEST, PERMISSION_DENIED
   */
  public FolderSharing delete(Caller caller, @Nullable String folder) {
    requireAdmin(caller);
    String path = normalize(folder);
    if (folders.delete(caller.tenant(), path)) {
      announce(caller, path, "Folder " + path + ": grant list removed");
    }
    return read(caller, path);
  }

  private void announce(Caller caller, String path, String change) {
    audit.record(caller, "share", change, AuditLog.OK);
    Stream.of(ContentKind.DASHBOARD, ContentKind.NOTEBOOK)
        .flatMap(kind -> contents.list(caller.tenant(), kind).stream())
        .filter(object -> FolderGrants.listPaths(object.folder()).contains(path))
        .forEach(object -> changes.publish(object.key()));
  }

  private static String normalize(@Nullable String folder) {
    List<String> paths =
        folder == null
                || folder.length() > Patterns.TITLE_MAX
                || folder.chars().anyMatch(Character::isISOControl)
            ? List.of()
            : FolderGrants.listPaths(folder);
    if (paths.isEmpty()) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "A folder path must have a name, at most "
              + Patterns.TITLE_MAX
              + " characters and no control characters.",
          "Specify a path such as Finance/Reports.");
    }
    return paths.getLast();
  }

  private static void requireAdmin(Caller caller) {
    caller.requireNoViewer();
    if (!caller.admin()) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "Only administrators can change the sharing of a folder.",
          "Ask an administrator, or share your own objects individually.");
    }
  }
}
