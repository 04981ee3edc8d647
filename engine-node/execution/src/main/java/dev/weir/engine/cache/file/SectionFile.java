package dev.weir.engine.cache.file;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.tracing.Tracing;
import dev.weir.engine.cache.file.RangeRequest.Slice;
import dev.weir.engine.execution.scan.FileStreamer;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import org.apache.iceberg.ContentFile;

/**
 * The sparse local file of a section, from the start of its fetch until it has been read. It is not
 * a cache entry, so that a scan displaces no more than the window. Thread-safe.
 */
final class SectionFile implements FileStreamer.Section {
  private final SectionPlan plan;
  private final ScanWindow.Slot slot;
  private final CacheDirectory folder;
  private final Path path;
  private final CompletableFuture<Void> completion = new CompletableFuture<>();
  private boolean closed;

  SectionFile(SectionPlan plan, ScanWindow.Slot slot, CacheDirectory folder) {
    this.plan = plan;
    this.slot = slot;
    this.folder = folder;
    this.path = folder.sectionFile(slot.name());
  }

  /**
   * Starts the fetch.
   *
   * @param evict as for {@link CacheDirectory#write}
   * @param fetched receives the size of each response of the object store
   */
  void fetch(Executor threads, LongPredicate evict, LongConsumer fetched) {
    List<RangeRequest> requests = RangeRequest.of(plan.parts());
    AtomicInteger pending = new AtomicInteger(requests.size());
    try {
      for (RangeRequest request : requests) {
        threads.execute(Tracing.wrap(() -> run(request, pending, evict, fetched)));
      }
    } catch (RejectedExecutionException e) {
      completion.completeExceptionally(FetchDeadline.shuttingDown());
    }
  }

  private void run(
      RangeRequest request, AtomicInteger pending, LongPredicate evict, LongConsumer fetched) {
    if (completion.isDone()) {
      return;
    }
    try {
      byte[] bytes = plan.layout().readFromFooter(request.range());
      if (bytes == null) {
        bytes = plan.remote().read(request.range());
        fetched.accept(bytes.length);
      }
      write(request, bytes, evict);
      if (pending.decrementAndGet() == 0) {
        completion.complete(null);
      }
    } catch (WeirException e) {
      completion.completeExceptionally(e);
    } catch (RuntimeException | OutOfMemoryError e) {
      completion.completeExceptionally(
          new WeirException(ErrorCode.INTERNAL, "cannot fetch a data file: " + e, null, e));
    }
  }

  /** Writes nothing after {@link #close}: the space and the name may belong to another section. */
  private synchronized void write(RangeRequest request, byte[] bytes, LongPredicate evict) {
    if (closed) {
      return;
    }
    for (Slice slice : request.slices()) {
      ByteRange range = slice.range();
      int from = Math.toIntExact(range.offset() - request.range().offset());
      folder.write(path, range.offset(), ByteBuffer.wrap(bytes, from, (int) range.length()), evict);
    }
  }

  /** Returns a future that completes when the file is complete or the fetch has failed. */
  CompletableFuture<Void> completion() {
    return completion;
  }

  /** See {@link ScanWindow.Slot#claim}. */
  boolean claim() {
    return slot.claim();
  }

  @Override
  public ContentFile<?> file() {
    return plan.file();
  }

  @Override
  public Path path() {
    return path;
  }

  @Override
  public long firstRow() {
    return plan.layout().firstRow();
  }

  @Override
  public long rows() {
    return plan.rows();
  }

  @Override
  public long bytes() {
    return plan.bytes();
  }

  @Override
  public void reclaimWith(Runnable finish) {
    slot.reclaimWith(finish);
  }

  @Override
  public void close() {
    synchronized (this) {
      if (closed) {
        return;
      }
      closed = true;
      folder.delete(path);
    }
    completion.completeExceptionally(
        new WeirException(ErrorCode.CANCELLED, "the scan no longer needs the data file"));
    slot.release();
  }
}
