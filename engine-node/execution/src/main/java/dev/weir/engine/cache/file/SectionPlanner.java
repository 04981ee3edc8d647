package dev.weir.engine.cache.file;

import dev.weir.engine.planner.FileRead;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Divides the data files of a scan into sections, omitting the row groups that the scan's predicate
 * rules out. Reads footers only shortly before they are needed, and starts with a single row group,
 * so that a scan that ends early fetches little. Not thread-safe.
 */
final class SectionPlanner {
  /** A section takes at most this fraction of the window, unless it is a single row group. */
  private static final int SECTIONS_PER_WINDOW = 8;

  /** Bounds the memory of a section that is reclaimed; four row groups of the default size. */
  private static final long SECTION_ROWS_MAX = 4 * 122_880;

  private static final int FOOTERS_AHEAD_MAX = 8;

  private record PendingFile(
      FileRead read, RemoteFile remote, CompletableFuture<FileLayout> layout) {}

  private final FileLayoutCache layouts;
  private final Iterator<FileRead> reads;
  private final long sectionBytesMax;
  private final Deque<PendingFile> files = new ArrayDeque<>();
  private final Deque<Integer> rowGroups = new ArrayDeque<>();
  private @Nullable PendingFile current;
  private int filesStarted;
  private boolean first = true;

  SectionPlanner(FileLayoutCache layouts, List<FileRead> reads, long windowBytes) {
    this.layouts = layouts;
    this.reads = reads.iterator();
    this.sectionBytesMax = windowBytes / SECTIONS_PER_WINDOW;
  }

  /**
   * Returns the footer read that {@link #next} is waiting for, or null if all sections have been
   * returned.
   */
  @Nullable CompletableFuture<?> pending() {
    return files.isEmpty() ? null : files.getFirst().layout();
  }

  /** Returns the next section, or null if there is none or its file's footer has not arrived. */
  @Nullable SectionPlan next() {
    while (current == null || rowGroups.isEmpty()) {
      requestFooters();
      PendingFile file = files.peekFirst();
      if (file == null || !file.layout().isDone() || file.layout().isCompletedExceptionally()) {
        return null;
      }
      current = files.removeFirst();
      filesStarted++;
      if (!file.layout().join().hasFooter()) {
        return whole(file);
      }
      RowGroups all = file.layout().join().allRowGroups();
      rowGroups.addAll(
          file.read().rows() == null
              ? IntStream.range(0, all.count()).boxed().toList()
              : all.matching(file.read().rows()));
    }
    return section(current);
  }

  private void requestFooters() {
    while (reads.hasNext() && files.size() < Math.clamp(filesStarted, 1, FOOTERS_AHEAD_MAX)) {
      FileRead read = reads.next();
      RemoteFile remote = layouts.remote(read);
      files.addLast(
          new PendingFile(
              read,
              remote,
              remote.size() <= Math.min(FileLayoutCache.WHOLE_BYTES, sectionBytesMax)
                  ? CompletableFuture.completedFuture(
                      FileLayout.whole(remote.location(), remote.size()))
                  : layouts.findFooter(remote)));
    }
  }

  private static SectionPlan whole(PendingFile file) {
    FileLayout layout = file.layout().join();
    return new SectionPlan(
        file.read().file(),
        file.remote(),
        CacheDirectory.hash(file.remote().location()),
        layout,
        layout.parts(null),
        file.read().file().recordCount());
  }

  private SectionPlan section(PendingFile file) {
    FileRead read = file.read();
    FileLayout layout = file.layout().join();
    RowGroups all = layout.allRowGroups();
    long fileBytes = layout.parts(read.columns()).stream().mapToLong(FilePart::bytes).sum();
    double bytesPerRow = (double) fileBytes / Math.max(1, read.file().recordCount());
    long rowsMax = first ? 0 : (long) Math.min(SECTION_ROWS_MAX, sectionBytesMax / bytesPerRow);
    first = false;

    int from = rowGroups.removeFirst();
    int to = from + 1;
    long rows = all.rows(from);
    while (!rowGroups.isEmpty() && rowGroups.getFirst() == to && rows + all.rows(to) <= rowsMax) {
      rows += all.rows(rowGroups.removeFirst());
      to++;
    }
    try {
      FileLayout section = layout.forRowGroups(from, to);
      String content =
          CacheDirectory.hash(
              "%s\n%d-%d\n%s"
                  .formatted(
                      file.remote().location(),
                      from,
                      to,
                      read.columns() == null ? "all" : new TreeSet<>(read.columns())));
      return new SectionPlan(
          read.file(), file.remote(), content, section, section.parts(read.columns()), rows);
    } catch (IOException e) {
      throw file.remote().corrupt("has an unreadable footer", e);
    }
  }
}
