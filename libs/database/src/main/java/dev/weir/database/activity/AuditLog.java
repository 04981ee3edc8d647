package dev.weir.database.activity;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.audit.AuditEntry;
import dev.weir.database.audit.AuditIdGenerator;
import dev.weir.database.audit.AuditRepository;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The audit log. Recording an entry never waits for the database and never makes the audited action
 * fail. Thread-safe.
 */
public final class AuditLog implements AutoCloseable {
  /** The outcome of an action that succeeded. */
  public static final String OK = "OK";

  private static final String UNKNOWN_PRINCIPAL = "";
  private static final Duration DEDUPLICATION_WINDOW = Duration.ofMinutes(1);
  private static final long DEDUPLICATION_ENTRIES_MAX = 10_000;
  private static final long BUFFER_BYTES_MAX = 16L << 20;
  private static final int ENTRY_OVERHEAD_BYTES = 300;

  /**
   * Matches line breaks and terminal escapes, which may occur because object names contain user
   * input.
   */
  private static final Pattern CONTROL = Pattern.compile("[\\p{C}\\p{Z}]+");

  private final Supplier<MetadataDatabase> database;
  private final InstantSource clock;
  private final AuditIdGenerator ids = new AuditIdGenerator();
  private final BatchWriter<AuditRepository.StoredEntry> writer;
  private final Cache<Seen, Boolean> recent =
      Caffeine.newBuilder()
          .maximumSize(DEDUPLICATION_ENTRIES_MAX)
          .expireAfterWrite(DEDUPLICATION_WINDOW)
          .build();

  private record Seen(
      String tenant,
      String principal,
      @Nullable String viewer,
      String action,
      String object,
      String outcome) {}

  /**
   * Creates the audit log.
   *
   * @param database called for each batch; may fail while the database is unavailable
   */
  public AuditLog(Supplier<MetadataDatabase> database, InstantSource clock) {
    this.database = database;
    this.clock = clock;
    this.writer = new BatchWriter<>("audit", BUFFER_BYTES_MAX, new Sink());
  }

  /**
   * Records an action or an attempt: {@code outcome} is OK or an error code. An administrator's
   * view as another principal is recorded under the administrator's name.
   */
  public void record(Caller caller, String action, String object, String outcome) {
    String target = caller.viewer() == null ? object : "(as " + caller.principal() + ") " + object;
    record(caller.tenant(), caller.actor().principal(), action, target, outcome);
  }

  /** Records a repeated action at most once a minute. */
  public void recordOnce(Caller caller, String action, String object, String outcome) {
    Seen seen =
        new Seen(
            caller.tenant(),
            caller.principal(),
            caller.viewer(),
            action,
            sanitize(object),
            outcome);
    if (recent.asMap().putIfAbsent(seen, true) == null) {
      record(caller, action, object, outcome);
    }
  }

  /** Records an action of a principal that is known by name only. */
  public void record(
      String tenant, String principal, String action, String object, String outcome) {
    long now = clock.millis();
    writer.add(
        new AuditRepository.StoredEntry(
            ids.next(now),
            new AuditEntry(tenant, now, principal, action, sanitize(object), outcome)));
  }

  /** Records an attempt of an unauthenticated caller. */
  public void recordAnonymous(String action, String outcome) {
    record(AuditRepository.ANONYMOUS_TENANT, UNKNOWN_PRINCIPAL, action, "", outcome);
  }

  /** Like {@link AuditRepository#list}, but includes the entries that this process has buffered. */
  public List<AuditRepository.StoredEntry> list(String tenant, AuditRepository.Page page) {
    writer.flush();
    return new AuditRepository(database.get()).list(tenant, page);
  }

  /**
   * Records that entries of the named log were lost. The audit entry has no tenant, so every
   * administrator sees it.
   */
  void recordGap(String log, long entries) {
    record(
        AuditRepository.ANONYMOUS_TENANT,
        UNKNOWN_PRINCIPAL,
        "gap",
        entries + " entries of the " + log + " could not be stored",
        ErrorCode.UNAVAILABLE.name());
  }

  /** Writes the entries that this process has buffered. */
  public void flush() {
    writer.flush();
  }

  BatchWriter<?> writer() {
    return writer;
  }

  @Override
  public void close() {
    writer.close();
  }

  private static String sanitize(String object) {
    String line = CONTROL.matcher(object).replaceAll(" ").trim();
    return line.length() <= AuditEntry.OBJECT_MAX
        ? line
        : line.substring(0, AuditEntry.OBJECT_MAX - 1) + "…";
  }

  private final class Sink implements BatchWriter.Sink<AuditRepository.StoredEntry> {
    @Override
    public void write(List<AuditRepository.StoredEntry> batch) {
      new AuditRepository(database.get()).insert(batch);
    }

    @Override
    public long bytes(AuditRepository.StoredEntry stored) {
      return ENTRY_OVERHEAD_BYTES + stored.entry().object().length();
    }

    @Override
    public void dropped(long entries) {
      recordGap("audit log", entries);
    }
  }
}
