package dev.weir.web.api.sharing;

import dev.weir.crds.sharing.Visibility;
import java.util.List;

/**
 * The sharing of a dashboard, notebook, model or saved query.
 *
 * @param visibility {@code Private} if only the recipients, the owner and administrators may view
 *     the object
 * @param managed whether a file, Git or the Kubernetes API manages the object
 * @param editable whether the caller may change the sharing
 */
public record SharingResponse(
    Visibility visibility,
    List<SharingRecipient> recipients,
    String owner,
    boolean managed,
    boolean editable) {}
