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
 * @param unsharedModels the object's models that recipients cannot open; empty unless the caller
 *     owns the object
 */
public record SharingResponse(
    Visibility visibility,
    List<SharingRecipient> recipients,
    String owner,
    boolean managed,
    boolean editable,
    List<UnsharedModel> unsharedModels) {
  /** Creates the sharing of an object that uses no models. */
  public SharingResponse(
      Visibility visibility,
      List<SharingRecipient> recipients,
      String owner,
      boolean managed,
      boolean editable) {
    this(visibility, recipients, owner, managed, editable, List.of());
  }
}
