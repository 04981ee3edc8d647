package dev.weir.web.api.sharing;

import java.util.List;

/**
 * The grant lists that apply to a folder.
 *
 * @param path the normalized path
 * @param restricted whether the folder or an ancestor has a grant list
 * @param lists outermost first; empty if the caller may not view the folder
 * @param editable whether the caller may change the folder's list
 */
public record FolderSharing(
    String path, boolean restricted, List<FolderGrantList> lists, boolean editable) {
  /** The grant list of the folder or of an ancestor. */
  public record FolderGrantList(String path, List<SharingRecipient> recipients) {}
}
