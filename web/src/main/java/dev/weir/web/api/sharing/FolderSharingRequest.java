package dev.weir.web.api.sharing;

import java.util.List;

/**
 * The grant list of a folder.
 *
 * @param grants may be empty, which still restricts the folder
 */
public record FolderSharingRequest(List<SharingGrant> grants) {}
