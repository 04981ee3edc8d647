package dev.weir.web.api.library;

import dev.weir.crds.sharing.Visibility;
import java.util.List;

/**
 * A list of dashboards, notebooks, models and tables.
 *
 * @param visibility {@code Private} if only the recipients, the owner and administrators may view
 *     the list
 * @param recipients the number of users and roles that the list is shared with
 * @param editable whether the caller may change the title and the items
 * @param items the items that are visible to the caller, in order
 * @param hiddenItems the number of items that were deleted or that the caller may not see; 0 unless
 *     the caller is the owner or an administrator
 */
public record ListResponse(
    String id,
    String title,
    String description,
    String owner,
    Visibility visibility,
    int recipients,
    boolean editable,
    List<ListItem> items,
    int hiddenItems) {}
