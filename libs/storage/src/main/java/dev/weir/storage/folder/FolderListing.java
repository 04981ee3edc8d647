package dev.weir.storage.folder;

import dev.weir.storage.ObjectKeys;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Lists one page of keys under a directory, in UTF-8 byte order. A directory sorts as its name plus
 * a slash, because that is how its keys start; directories that cannot contain a matching key are
 * skipped. Single-use and not thread-safe.
 */
final class FolderListing {
  private final Path root;
  private final String prefix;
  private final String startAfter;
  private final int limit;
  private final List<String> keys = new ArrayList<>();

  FolderListing(Path root, String prefix, String startAfter, int limit) {
    this.root = root;
    this.prefix = prefix;
    this.startAfter = startAfter;
    this.limit = limit;
  }

  /**
   * Returns up to {@code limit} keys that start with the prefix and sort after {@code startAfter}.
   */
  List<String> keys() throws IOException {
    String deepest = prefix.substring(0, prefix.lastIndexOf('/') + 1);
    Path start = root.resolve(deepest);
    // If the directory's path differs from its real path, it goes through a symbolic link. Files
    // behind links are not objects, so they are not listed.
    if (ObjectKeys.isValidPrefix(prefix)
        && Files.isDirectory(start)
        && start.toRealPath().toString().equals(textOf(deepest))) {
      visit(start, deepest);
    }
    return keys;
  }

  private String textOf(String folderKey) {
    String text = root.toString().equals("/") ? "/" + folderKey : root + "/" + folderKey;
    return text.substring(0, text.length() - 1);
  }

  /**
   * Reads file attributes only for the names that reach the head of the queue, because each page of
   * a large directory would otherwise read those of all its entries.
   */
  private void visit(Path folder, String folderKey) throws IOException {
    PriorityQueue<Entry> entries = new PriorityQueue<>(candidates(folder, folderKey));
    while (keys.size() < limit && !entries.isEmpty()) {
      Entry entry = entries.remove();
      String key = entry.key();
      if (key.endsWith("/")) {
        visit(entry.path(), key);
      } else if (Files.isDirectory(entry.path(), LinkOption.NOFOLLOW_LINKS)) {
        if (mayContainMatch(key + "/")) {
          entries.add(new Entry(key + "/", entry.path()));
        }
      } else if (matches(key) && Files.isRegularFile(entry.path(), LinkOption.NOFOLLOW_LINKS)) {
        keys.add(key);
      }
    }
  }

  private record Entry(String key, Path path) implements Comparable<Entry> {
    @Override
    public int compareTo(Entry other) {
      return ObjectKeys.UTF8_ORDER.compare(key, other.key);
    }
  }

  /** Returns the entries that would match as a file, or may contain a match as a directory. */
  private List<Entry> candidates(Path folder, String folderKey) throws IOException {
    List<Entry> entries = new ArrayList<>();
    try (DirectoryStream<Path> children = Files.newDirectoryStream(folder)) {
      for (Path child : children) {
        String key = folderKey + child.getFileName();
        if (matches(key) || mayContainMatch(key + "/")) {
          entries.add(new Entry(key, child));
        }
      }
    } catch (NoSuchFileException | NotDirectoryException expected) {
      return List.of(); // removed while the page was being listed
    } catch (DirectoryIteratorException failure) {
      throw failure.getCause();
    }
    return entries;
  }

  private boolean matches(String key) {
    return key.startsWith(prefix) && ObjectKeys.UTF8_ORDER.compare(key, startAfter) > 0;
  }

  private boolean mayContainMatch(String folderKey) {
    if (folderKey.equals(ObjectKeys.RESERVED_SEGMENT + "/")) {
      return false;
    }
    boolean underPrefix = folderKey.startsWith(prefix) || prefix.startsWith(folderKey);
    boolean afterStart =
        startAfter.startsWith(folderKey)
            || ObjectKeys.UTF8_ORDER.compare(folderKey, startAfter) > 0;
    return underPrefix && afterStart;
  }
}
