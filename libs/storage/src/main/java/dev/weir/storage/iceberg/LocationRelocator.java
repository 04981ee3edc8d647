package dev.weir.storage.iceberg;

import dev.weir.contracts.files.UncheckedIo;
import dev.weir.storage.ObjectKeys;
import dev.weir.storage.ObjectStore;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Maps file locations that were recorded before a store was moved to the current locations of the
 * same files. The store's former root need not be known: it is inferred by finding a suffix of the
 * old location that exists as a key in the store. Thread-safe.
 */
final class LocationRelocator {
  private final ObjectStore store;
  private final String folder;
  private final String root;
  private final List<String> formerRoots = new CopyOnWriteArrayList<>();

  /**
   * @param folder the key prefix of all relocated files, without leading or trailing slash
   */
  LocationRelocator(ObjectStore store, String folder) {
    this.store = store;
    this.folder = folder;
    String location = store.locationOf(folder);
    this.root = location.substring(0, location.length() - folder.length());
  }

  /** Returns whether the location is under the store's current root. */
  boolean isCurrent(String location) {
    return location.startsWith(root + folder + "/");
  }

  /**
   * Returns the current location of a file or folder, or the argument unchanged if it refers to
   * nothing in this store.
   */
  String relocate(String location) {
    if (isCurrent(location)) {
      return location;
    }
    for (String former : formerRoots) {
      if (location.startsWith(former)) {
        return root + location.substring(former.length());
      }
    }
    String former = findRoot(location);
    if (former == null) {
      return location;
    }
    formerRoots.add(former);
    return root + location.substring(former.length());
  }

  private @Nullable String findRoot(String location) {
    String start = "/" + folder + "/";
    for (int at = location.indexOf(start); at >= 0; at = location.indexOf(start, at + 1)) {
      if (exists(location.substring(at + 1))) {
        return location.substring(0, at + 1);
      }
    }
    return null;
  }

  private boolean exists(String key) {
    return UncheckedIo.call(() -> ObjectKeys.isKey(key) && !store.list(key, "", 1).isEmpty());
  }
}
