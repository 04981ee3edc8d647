package dev.weir.storage.iceberg;

import dev.weir.storage.ObjectKeys;
import dev.weir.storage.ObjectStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Locations that were written when the store was elsewhere, and where the same files are today.
 * Nobody has to know where it was: that is what stands in front of a key that the store has.
 * Thread-safe.
 */
final class MovedLocations {
  private final ObjectStore store;
  private final String folder;
  private final String root;
  private final List<String> formerRoots = new CopyOnWriteArrayList<>();

  /**
   * @param folder key prefix that every key here has, no slash at either end
   */
  MovedLocations(ObjectStore store, String folder) {
    this.store = store;
    this.folder = folder;
    String location = store.locationOf(folder);
    this.root = location.substring(0, location.length() - folder.length());
  }

  /** Whether the location is where the store is today. */
  boolean isTrue(String location) {
    return location.startsWith(root + folder + "/");
  }

  /** Where the file or folder is today; the text itself when it names nothing that is here. */
  String today(String location) {
    if (isTrue(location)) {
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
      if (isHere(location.substring(at + 1))) {
        return location.substring(0, at + 1);
      }
    }
    return null;
  }

  private boolean isHere(String key) {
    try {
      return ObjectKeys.isKey(key) && !store.list(key, "", 1).isEmpty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
