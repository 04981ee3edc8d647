package dev.weir.engine.stream.maintenance;

import dev.weir.storage.ObjectInfo;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.PutCondition;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Protects the snapshots of long statements from thinning by any gateway. A gateway publishes the
 * times at which such statements selected their snapshots, as one object under {@code holds/}.
 * Without a long statement it writes nothing. Thread-safe, except for {@link #publish}.
 */
final class StatementHolds {
  private static final String PREFIX = "holds/";
  private static final int GATEWAYS_MAX = 1_000;

  /** How long an object is valid without being written again. Its gateway may have been killed. */
  private static final Duration EXPIRY = Duration.ofMinutes(10);

  private final ObjectStore store;
  private final String key = PREFIX + UUID.randomUUID();
  private boolean published;

  StatementHolds(ObjectStore store) {
    this.store = store;
  }

  /** Replaces this gateway's times. */
  void publish(List<Instant> times) throws IOException {
    if (!times.isEmpty()) {
      String lines =
          times.stream()
              .map(time -> Long.toString(time.truncatedTo(ChronoUnit.SECONDS).toEpochMilli()))
              .distinct()
              .collect(Collectors.joining("\n"));
      published = true;
      var unused = store.put(key, lines.getBytes(StandardCharsets.UTF_8), PutCondition.NONE);
    } else if (published) {
      store.delete(List.of(key));
      published = false;
    }
  }

  /** Returns the times of all gateways, in epoch milliseconds. */
  NavigableSet<Long> load(Instant now) throws IOException {
    NavigableSet<Long> times = new TreeSet<>();
    for (ObjectInfo object : store.list(PREFIX, "", GATEWAYS_MAX)) {
      if (object.modifiedEpochMillis() < now.minus(EXPIRY).toEpochMilli()) {
        store.delete(List.of(object.key()));
        continue;
      }
      try (InputStream content = store.open(object.key(), 0)) {
        new String(content.readAllBytes(), StandardCharsets.UTF_8)
            .lines()
            .forEach(line -> times.add(Long.valueOf(line)));
      } catch (NoSuchFileException withdrawn) {
        continue;
      }
    }
    return times;
  }
}
