package dev.weir.database.content;

import dev.weir.contracts.caller.Caller;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The grant lists that apply to a folder: its own and those of its ancestors.
 *
 * @param lists by normalized path
 */
public record FolderGrants(Map<String, Sharing> lists) {
  /** The grants of a folder that is only a label. */
  public static final FolderGrants NONE = new FolderGrants(Map.of());

  public FolderGrants {
    lists = Collections.unmodifiableMap(new TreeMap<>(lists));
  }

  /** Selects the lists that apply to a folder. */
  public static FolderGrants of(@Nullable String folder, Map<String, Sharing> all) {
    return all.isEmpty()
        ? NONE
        : new FolderGrants(
            listPaths(folder).stream()
                .filter(all::containsKey)
                .collect(Collectors.toMap(path -> path, all::get)));
  }

  /**
   * Lists the paths from the outermost ancestor to the folder. Empty levels and spaces around a
   * level are dropped, because a breadcrumb does not show them.
   */
  public static List<String> listPaths(@Nullable String folder) {
    List<String> paths = new ArrayList<>();
    for (String level : Objects.requireNonNullElse(folder, "").split("/", -1)) {
      if (!level.isBlank()) {
        paths.add((paths.isEmpty() ? "" : paths.getLast() + "/") + level.strip());
      }
    }
    return paths;
  }

  public boolean isRestricted() {
    return !lists.isEmpty();
  }

  /** Returns the effective sharing of an object in the folder. */
  public Sharing applyTo(Sharing own) {
    return isRestricted()
        ? new Sharing(
            Sharing.Audience.PRIVATE,
            Stream.concat(Stream.of(own), lists.values().stream())
                .flatMap(list -> list.grants().stream())
                .toList())
        : own;
  }

  /** Returns whether the caller may see the folder's grants. */
  public boolean mayRead(Caller caller) {
    return caller.admin() || applyTo(Sharing.OPEN).allowsReading(caller);
  }

  /** Returns whether the caller may put an object into the folder. */
  public boolean mayAdd(Caller caller) {
    return caller.admin() || !isRestricted() || applyTo(Sharing.OPEN).allowsEditing(caller);
  }
}
