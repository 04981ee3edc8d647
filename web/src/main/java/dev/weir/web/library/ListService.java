package dev.weir.web.library;

import dev.weir.content.SharingChange;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.sharing.Visibility;
import dev.weir.database.activity.AuditLog;
import dev.weir.database.content.ListRepository;
import dev.weir.database.content.Sharing;
import dev.weir.database.content.StoredList;
import dev.weir.database.identity.ObjectId;
import dev.weir.web.api.library.ListItem;
import dev.weir.web.api.library.ListMove;
import dev.weir.web.api.library.ListRequest;
import dev.weir.web.api.library.ListResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Manages users' lists of dashboards, notebooks, models and tables. A list grants no access to its
 * items. A deleted item stays in its position, hidden, so that it returns when it is restored.
 * Thread-safe.
 */
public final class ListService {
  private static final int LISTS_OF_USER_MAX = 100;
  private static final int ITEMS_MAX = 200;
  private static final int TITLE_LENGTH_MAX = 200;
  private static final int DESCRIPTION_LENGTH_MAX = 1_000;
  private static final Sharing PRIVATE = new Sharing(Sharing.Audience.PRIVATE, List.of());

  private final ListRepository lists;
  private final ObjectFinder objects;
  private final AuditLog audit;

  public ListService(ListRepository lists, ObjectFinder objects, AuditLog audit) {
    this.lists = lists;
    this.objects = objects;
    this.audit = audit;
  }

  /** Returns the lists that the caller may view: the caller's own first, then by title. */
  public List<ListResponse> list(Caller caller) {
    List<StoredList> readable =
        lists.list(caller.tenant()).stream().filter(list -> list.mayRead(caller)).toList();
    Map<ObjectId, VisibleObject> visible =
        objects.find(caller, readable.stream().flatMap(list -> list.items().stream()).toList());
    return readable.stream()
        .sorted(
            Comparator.comparing((StoredList list) -> !list.ownerId().equals(caller.id()))
                .thenComparing(StoredList::title, String.CASE_INSENSITIVE_ORDER)
                .thenComparing(StoredList::id))
        .map(list -> toResponse(caller, list, visible))
        .toList();
  }

  /**
   * Returns a list.
   *
   * @throws WeirException RESOURCE_NOT_FOUND
   */
  public ListResponse read(Caller caller, String id) {
    StoredList list = load(caller, id);
    return toResponse(caller, list, objects.find(caller, list.items()));
  }

  /**
   * Creates an empty, private list.
   *
   * @throws WeirException BAD_REQUEST
   */
  public ListResponse create(Caller caller, @Nullable ListRequest request) {
    StoredList list =
        new StoredList(
            UUID.randomUUID().toString(),
            title(request),
            description(request),
            caller.id(),
            PRIVATE,
            List.of());
    if (lists.list(caller.tenant()).stream()
            .filter(each -> each.ownerId().equals(caller.id()))
            .count()
        >= LISTS_OF_USER_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "A user can have at most " + LISTS_OF_USER_MAX + " lists.",
          "Delete a list that you no longer need.");
    }
    lists.insert(caller.tenant(), list);
    audit.record(caller, "create", label(list), AuditLog.OK);
    return toResponse(caller, list, Map.of());
  }

  /** Replaces the title and the description. */
  public ListResponse describe(Caller caller, String id, @Nullable ListRequest request) {
    StoredList old = loadEditable(caller, id);
    lists.describe(caller.tenant(), id, title(request), description(request));
    audit.record(caller, "update", label(old), AuditLog.OK);
    return read(caller, id);
  }

  /** Deletes a list permanently. Its items are not affected. */
  public void delete(Caller caller, String id) {
    StoredList old = loadOwn(caller, id);
    lists.delete(caller.tenant(), id);
    audit.record(caller, "delete", label(old), AuditLog.OK);
  }

  /** Appends an object, unless the list contains it. */
  public ListResponse addItem(Caller caller, String id, String kind, String slug) {
    StoredList list = loadEditable(caller, id);
    ObjectId item = objects.load(caller, kind, slug).id();
    return change(caller, list, items -> items.contains(item) ? items : append(items, item));
  }

  /** Removes an object, if the list contains it. */
  public ListResponse removeItem(Caller caller, String id, String kind, String slug) {
    StoredList list = loadEditable(caller, id);
    ObjectId item = objects.load(caller, kind, slug).id();
    return change(
        caller, list, items -> items.stream().filter(each -> !each.equals(item)).toList());
  }

  /** Moves an item to a position among the items that the caller sees. */
  public ListResponse moveItem(
      Caller caller, String id, String kind, String slug, @Nullable ListMove move) {
    StoredList list = loadEditable(caller, id);
    ObjectId item = objects.load(caller, kind, slug).id();
    Set<ObjectId> visible = objects.find(caller, list.items()).keySet();
    return change(
        caller, list, items -> move(items, visible, item, move == null ? -1 : move.position()));
  }

  /** Removes the items that were deleted or that the caller may not see. */
  public ListResponse removeHiddenItems(Caller caller, String id) {
    StoredList list = loadOwn(caller, id);
    Set<ObjectId> hidden = new HashSet<>(list.items());
    hidden.removeAll(objects.find(caller, list.items()).keySet());
    return change(
        caller, list, items -> items.stream().filter(each -> !hidden.contains(each)).toList());
  }

  /** Replaces the sharing of a list that {@link #loadOwn} returned. */
  public void share(Caller caller, StoredList list, Sharing sharing) {
    lists.share(caller.tenant(), list.id(), sharing);
    audit.record(
        caller, "share", SharingChange.describe(label(list), list.sharing(), sharing), AuditLog.OK);
  }

  /**
   * Loads a list that the caller may view.
   *
   * @throws WeirException RESOURCE_NOT_FOUND
   */
  public StoredList load(Caller caller, String id) {
    return lists
        .find(caller.tenant(), id)
        .filter(list -> list.mayRead(caller))
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.RESOURCE_NOT_FOUND,
                    "There is no such list.",
                    "It was deleted, or is not shared with you. Ask its owner."));
  }

  /**
   * Loads a list for its owner or an administrator.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED
   */
  public StoredList loadOwn(Caller caller, String id) {
    StoredList list = load(caller, id);
    if (!caller.isAdminOr(list.ownerId())) {
      throw notOwned(list);
    }
    return list;
  }

  private StoredList loadEditable(Caller caller, String id) {
    StoredList list = load(caller, id);
    if (!list.mayEdit(caller)) {
      throw notOwned(list);
    }
    return list;
  }

  private ListResponse change(
      Caller caller, StoredList list, UnaryOperator<List<ObjectId>> change) {
    lists.changeItems(caller.tenant(), list.id(), change);
    audit.recordOnce(caller, "update", label(list), AuditLog.OK);
    return read(caller, list.id());
  }

  private static List<ObjectId> append(List<ObjectId> items, ObjectId item) {
    if (items.size() >= ITEMS_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "A list can have at most " + ITEMS_MAX + " items, including hidden ones.",
          "Remove an item, or start another list.");
    }
    return Stream.concat(items.stream(), Stream.of(item)).toList();
  }

  /** Hidden items retain their positions. */
  private static List<ObjectId> move(
      List<ObjectId> items, Set<ObjectId> visible, ObjectId item, int position) {
    List<ObjectId> shown =
        items.stream().filter(visible::contains).collect(Collectors.toCollection(ArrayList::new));
    if (!shown.remove(item) || position < 0 || position > shown.size()) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The list does not contain the item, or 'position' is out of range.",
          "Reload the list. Positions start at 0.");
    }
    shown.add(position, item);
    Iterator<ObjectId> next = shown.iterator();
    List<ObjectId> moved = new ArrayList<>(items);
    moved.replaceAll(each -> visible.contains(each) ? next.next() : each);
    return moved;
  }

  private static String title(@Nullable ListRequest request) {
    String title =
        TextFields.limited("title", request == null ? null : request.title(), TITLE_LENGTH_MAX);
    if (title.isEmpty()) {
      throw new WeirException(ErrorCode.BAD_REQUEST, "The list has no title.", "Enter a title.");
    }
    return title;
  }

  private static String description(@Nullable ListRequest request) {
    return TextFields.limited(
        "description", request == null ? null : request.description(), DESCRIPTION_LENGTH_MAX);
  }

  private static String label(StoredList list) {
    return "List " + list.title();
  }

  private static WeirException notOwned(StoredList list) {
    return new WeirException(
        ErrorCode.PERMISSION_DENIED,
        "The list belongs to " + Ids.name(list.ownerId()) + ".",
        "Ask the owner or an administrator to make the change.");
  }

  private static ListResponse toResponse(
      Caller caller, StoredList list, Map<ObjectId, VisibleObject> visible) {
    List<ListItem> items =
        list.items().stream()
            .filter(visible::containsKey)
            .map(visible::get)
            .map(
                item ->
                    new ListItem(
                        item.id().kind(),
                        item.slug(),
                        item.title(),
                        item.content() == null ? null : item.content().owner()))
            .toList();
    return new ListResponse(
        list.id(),
        list.title(),
        list.description(),
        Ids.name(list.ownerId()),
        list.sharing().audience() == Sharing.Audience.EVERYONE
            ? Visibility.EVERYONE
            : Visibility.PRIVATE,
        list.sharing().grants().size(),
        caller.viewer() == null && list.mayEdit(caller),
        items,
        caller.isAdminOr(list.ownerId()) ? list.items().size() - items.size() : 0);
  }
}
