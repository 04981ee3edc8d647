package dev.weir.engine.write.segment;

import dev.weir.contracts.error.WeirException;
import dev.weir.storage.StorageFailures;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/**
 * Fetches the bytes of segments in order. Consecutive segments of one object share a request, and
 * later requests run ahead, because a backlog consists of many small objects. Not thread-safe.
 */
final class SegmentFetcher {
  private static final int REQUESTS_AHEAD_MAX = 8;
  private static final long BYTES_AHEAD_MAX = 32L << 20;

  private record Request(long offset, int length, int segments, Future<byte[]> content) {}

  private final SegmentStore store;
  private final List<SegmentRef> refs;
  private final Deque<Request> requests = new ArrayDeque<>();
  private int requested;
  private int returned;
  private int returnedOfFirstRequest;

  SegmentFetcher(SegmentStore store, List<SegmentRef> refs) {
    this.store = store;
    this.refs = refs;
  }

  /** Returns the bytes of the next segment, which must exist. */
  InputStream next() throws IOException {
    while (requested < refs.size()
        && requests.size() < REQUESTS_AHEAD_MAX
        && requests.stream().mapToLong(Request::length).sum() < BYTES_AHEAD_MAX) {
      requests.add(request());
    }
    Request request = requests.element();
    if (++returnedOfFirstRequest == request.segments()) {
      requests.remove();
      returnedOfFirstRequest = 0;
    }
    byte[] content = await(request);
    if (content.length < request.length()) {
      throw new EOFException("the object is truncated");
    }
    SegmentRef ref = refs.get(returned++);
    return new ByteArrayInputStream(
        content, (int) (ref.offset() - request.offset()), (int) ref.bytes());
  }

  private Request request() {
    int start = requested;
    SegmentRef first = refs.get(requested++);
    long end = first.offset() + first.bytes();
    while (requested < refs.size()
        && refs.get(requested).location().equals(first.location())
        && refs.get(requested).offset() >= end) {
      SegmentRef next = refs.get(requested++);
      end = next.offset() + next.bytes();
    }
    int length = Math.toIntExact(end - first.offset());
    FutureTask<byte[]> content =
        new FutureTask<>(() -> store.read(first.location(), first.offset(), length));
    Thread.ofVirtual().name("segment-fetch").start(content);
    return new Request(first.offset(), length, requested - start, content);
  }

  private static byte[] await(Request request) throws IOException {
    try {
      return request.content().get();
    } catch (InterruptedException interrupted) {
      throw WeirException.interrupted("reading streamed rows was cancelled", interrupted);
    } catch (ExecutionException failure) {
      throw StorageFailures.toWeirException("reading streamed rows", failure.getCause());
    }
  }
}
