package dev.weir.web.api.sharing;

import dev.weir.crds.sharing.Visibility;
import java.util.List;

/**
 * The new sharing of an object.
 *
 * @param grants all grants; a grant that is not listed is removed
 */
public record SharingRequest(Visibility visibility, List<SharingGrant> grants) {}
