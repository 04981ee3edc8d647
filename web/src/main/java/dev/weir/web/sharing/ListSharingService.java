package dev.weir.web.sharing;

import dev.weir.content.ContentValidation;
import dev.weir.content.SharingBinder;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.crds.sharing.ContentGrant;
import dev.weir.crds.sharing.Visibility;
import dev.weir.database.content.Sharing;
import dev.weir.database.content.StoredList;
import dev.weir.web.api.sharing.SharingRequest;
import dev.weir.web.api.sharing.SharingResponse;
import dev.weir.web.library.ListService;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads and replaces the sharing of lists. Thread-safe. */
public final class ListSharingService {
  private final ListService lists;
  private final UserDirectory users;
  private final RecipientInspector inspector;

  public ListSharingService(ListService lists, UserDirectory users, RecipientInspector inspector) {
    this.lists = lists;
    this.users = users;
    this.inspector = inspector;
  }

  /**
   * Returns the visibility and the recipients of a list.
   *
   * @throws WeirException RESOURCE_NOT_FOUND
   */
  public SharingResponse read(Caller caller, String id) {
    StoredList list = lists.load(caller, id);
    Sharing sharing = list.sharing();
    return new SharingResponse(
        sharing.audience() == Sharing.Audience.EVERYONE ? Visibility.EVERYONE : Visibility.PRIVATE,
        inspector.inspect(caller, sharing.grants(), List.of()),
        Ids.name(list.ownerId()),
        false,
        caller.viewer() == null && caller.isAdminOr(list.ownerId()));
  }

  /**
   * Replaces the visibility and the grants of a list.
   *
   * @throws WeirException BAD_REQUEST, RESOURCE_NOT_FOUND, PERMISSION_DENIED
   */
  public SharingResponse put(Caller caller, String id, @Nullable SharingRequest request) {
    List<ContentGrant> grants = SharingRequests.toGrants(request);
    StoredList list = lists.loadOwn(caller, id);
    Sharing wanted =
        ContentValidation.sharing(Objects.requireNonNull(request).visibility(), grants);
    lists.share(caller, list, SharingBinder.bind(users, caller.tenant(), wanted, list.sharing()));
    return read(caller, id);
  }
}
