package dev.weir.engine.cache.file;

import dev.weir.engine.execution.scan.DataFileLocator;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A statement's lease on cache entries, which protects them from eviction until it is closed. */
final class CacheLease implements DataFileLocator.Lease {
  private final CacheSpace space;
  private final CacheDirectory folder;
  private final CacheSpace.Hold hold;

  /** The layouts of the cached files that each hold a single row group, by data file location. */
  private final Map<String, List<FileLayout>> rowGroups = new HashMap<>();

  CacheLease(
      CacheSpace space, CacheDirectory folder, List<MappedFile> files, CacheSpace.Hold hold) {
    this.space = space;
    this.folder = folder;
    this.hold = hold;
    for (MappedFile file : files) {
      LocalCopy copy = file.map().copy();
      if (copy.rowGroup() != LocalCopy.ALL) {
        rowGroups.computeIfAbsent(copy.location(), unseen -> new ArrayList<>()).add(file.map());
      }
    }
  }

  /** Returns the scan window, or null if the statement streams no table. */
  @Nullable ScanWindow window() {
    return hold.window();
  }

  @Override
  public List<String> pathsOf(String location) {
    List<FileLayout> some = rowGroups.get(location);
    return some == null
        ? List.of(folder.file(LocalCopy.of(location)).toString())
        : some.stream().map(group -> folder.file(group.copy()).toString()).toList();
  }

  @Override
  public List<Long> firstRowsOf(String location) {
    List<FileLayout> some = rowGroups.get(location);
    return some == null ? List.of(0L) : some.stream().map(FileLayout::firstRow).toList();
  }

  @Override
  public long bytesFetched() {
    return hold.bytesFetched();
  }

  @Override
  public boolean markSuspect() {
    if (hold.entries().isEmpty()) {
      return false;
    }
    space.markUnverified(hold.entries());
    return true;
  }

  @Override
  public void close() {
    space.release(hold);
  }
}
