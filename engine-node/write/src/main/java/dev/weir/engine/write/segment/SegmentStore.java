package dev.weir.engine.write.segment;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.PutCondition;
import dev.weir.storage.StorageFailures;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.apache.iceberg.util.LocationUtil;

/**
 * Stores segments in the {@code stream} directory of their table. An object holds one or more
 * segments back to back. Failures are {@link WeirException}s. Thread-safe.
 */
public final class SegmentStore {
  private final ObjectStore store;

  public SegmentStore(ObjectStore store) {
    this.store = store;
  }

  /** Returns the location prefix of a table's segments, which ends with a slash. */
  public static String directory(String tableLocation) {
    return LocationUtil.stripTrailingSlash(tableLocation) + "/stream/";
  }

  /** Durably stores one segment. */
  public SegmentRef put(String tableLocation, Segment segment) {
    return put(tableLocation, List.of(segment)).getFirst();
  }

  /** Durably stores segments as one object, and returns their addresses in the same order. */
  public List<SegmentRef> put(String tableLocation, List<Segment> segments) {
    String location =
        directory(tableLocation) + System.currentTimeMillis() + "-" + UUID.randomUUID() + ".arrows";
    ByteBuffer content =
        ByteBuffer.allocate(Math.toIntExact(segments.stream().mapToLong(Segment::bytes).sum()));
    List<SegmentRef> refs = new ArrayList<>();
    for (Segment segment : segments) {
      refs.add(
          new SegmentRef(
              location,
              content.position(),
              segment.bytes(),
              segment.rows(),
              segment.schemaId(),
              segment.rowFilter()));
      content.put(segment.content());
    }
    try {
      store.put(keyOf(location), content.array(), PutCondition.NONE);
    } catch (IOException failure) {
      throw StorageFailures.toWeirException("storing streamed rows", failure);
    }
    return List.copyOf(refs);
  }

  /** Deletes objects with all of their segments. Missing objects are ignored. */
  public void delete(Collection<String> locations) {
    try {
      store.delete(locations.stream().distinct().map(this::keyOf).toList());
    } catch (IOException failure) {
      throw StorageFailures.toWeirException("deleting applied segments", failure);
    }
  }

  /** Reads a range of an object; fewer bytes if the object ends before the range does. */
  byte[] read(String location, long offset, int length) {
    try {
      return store.readRange(keyOf(location), offset, length);
    } catch (IOException failure) {
      throw StorageFailures.toWeirException("reading the segment " + location, failure);
    }
  }

  private String keyOf(String location) {
    try {
      return store.keyOf(location);
    } catch (IllegalArgumentException outside) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          location + " is outside the warehouse's storage",
          "Stream rows only into tables that are stored in the warehouse.",
          outside);
    }
  }
}
