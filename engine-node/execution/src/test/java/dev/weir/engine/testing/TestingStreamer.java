package dev.weir.engine.testing;

import dev.weir.contracts.engine.v1.Neighbour;
import dev.weir.engine.cache.file.FileCacheWithFallback;
import dev.weir.engine.execution.scan.DataFileLocator;
import dev.weir.engine.execution.scan.FileStreamer;
import dev.weir.engine.planner.FileRead;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A file cache that has statements stream every table, however small. */
record TestingStreamer(FileCacheWithFallback cache) implements DataFileLocator, FileStreamer {
  @Override
  public long capacityBytes() {
    return 0;
  }

  @Override
  public <K> Set<K> selectStreamed(Map<K, List<FileRead>> tables, Instant deadline) {
    return Set.copyOf(tables.keySet());
  }

  @Override
  public Window leaseWithWindow(
      Collection<FileRead> pinned, Instant deadline, @Nullable Neighbour peer) {
    return cache.leaseWithWindow(pinned, deadline, peer);
  }

  @Override
  public Lease lease(Collection<FileRead> reads, Instant deadline, @Nullable Neighbour peer) {
    return cache.lease(reads, deadline, peer);
  }

  @Override
  public boolean load(Collection<FileRead> reads, Instant deadline) {
    return cache.load(reads, deadline);
  }

  @Override
  public String pathOf(String location) {
    return cache.pathOf(location);
  }

  @Override
  public boolean startsWithFile(String paths, String location) {
    return cache.startsWithFile(paths, location);
  }
}
