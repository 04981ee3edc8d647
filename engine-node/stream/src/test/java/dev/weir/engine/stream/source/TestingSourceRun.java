package dev.weir.engine.stream.source;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.config.SecretFolder;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.federation.ConnectionSettings;
import dev.weir.engine.federation.ExternalDatabases;
import dev.weir.engine.write.TestingStatements;
import dev.weir.engine.write.apply.AppliedChanges;
import dev.weir.engine.write.apply.ChangeSet;
import dev.weir.engine.write.segment.SegmentRef;
import dev.weir.engine.write.segment.SegmentStore;
import dev.weir.storage.ObjectStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.NoSuchTableException;
import org.jspecify.annotations.Nullable;

/**
 * Runs a source against the engine's real tables and applier, without a gateway. The tables that
 * the source creates commit every second.
 */
public final class TestingSourceRun implements SourceContext, AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final String id = HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
  private final String prefix = "weir.stream." + id + ".";
  private final TestingStatements statements;
  private final Path secrets;
  private final StreamSource source;
  private final List<String> rejections = new CopyOnWriteArrayList<>();
  private final AtomicLong reportedRows = new AtomicLong();
  private final AtomicInteger commits = new AtomicInteger();
  private final Lock transactionLock = new ReentrantLock(true);
  public volatile @Nullable String tableResource;
  private volatile StreamSettings settings;
  private volatile @Nullable ConnectionSettings connection;
  private volatile Step beforeCommit = () -> {};
  private volatile Step afterCommit = () -> {};
  private volatile @Nullable SourceProgress progress;
  private volatile @Nullable Throwable failure;
  private @Nullable Thread thread;

  /** An action or assertion. */
  @FunctionalInterface
  public interface Step {
    void run() throws Exception;
  }

  public TestingSourceRun(
      TestingStatements statements, Path secrets, StreamSource source, StreamSettings settings) {
    this.statements = statements;
    this.secrets = secrets;
    this.source = source;
    this.settings = settings;
  }

  /** Stops the source if it is running, and starts it. */
  public TestingSourceRun start() throws InterruptedException {
    stop();
    failure = null;
    progress = null;
    thread =
        Thread.ofPlatform()
            .start(
                () -> {
                  try {
                    source.run(this);
                  } catch (Throwable e) {
                    failure = e;
                  }
                });
    return this;
  }

  /** Interrupts the source wherever it is, and waits for it to end. */
  public void stop() throws InterruptedException {
    if (thread != null) {
      thread.interrupt();
      assertThat(thread.join(TIMEOUT)).as("the source stops when it is interrupted").isTrue();
      thread = null;
    }
  }

  /** Repeats an assertion until it holds. Fails at once if the source has failed. */
  public void await(Step assertion) throws Exception {
    poll(() -> runBetweenTransactions(assertion));
  }

  /** Waits until the source has applied this many change sets, even within a transaction. */
  public void awaitCommits(int count) throws Exception {
    poll(() -> assertThat(commits()).isGreaterThanOrEqualTo(count));
  }

  private void poll(Step assertion) throws Exception {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (true) {
      try {
        assertion.run();
        return;
      } catch (AssertionError | WeirException notYet) {
        if (failure != null) {
          throw new AssertionError("the source failed: " + failure, failure);
        }
        if (System.nanoTime() > deadline) {
          throw notYet;
        }
        LockSupport.parkNanos(Duration.ofMillis(150).toNanos());
      }
    }
  }

  private void runBetweenTransactions(Step step) throws Exception {
    transactionLock.lockInterruptibly();
    try {
      step.run();
    } finally {
      transactionLock.unlock();
    }
  }

  /** Waits until the source fails, and returns the failure. */
  public WeirException awaitFailure() throws InterruptedException {
    assertThat(Objects.requireNonNull(thread).join(TIMEOUT)).as("the source fails").isTrue();
    if (failure instanceof WeirException coded) {
      return coded;
    }
    throw new AssertionError(failure);
  }

  public void setSettings(StreamSettings changed) {
    settings = changed;
  }

  public void setConnection(ConnectionSettings changed) {
    connection = changed;
  }

  /** Sets actions that the source's thread runs around each commit. */
  public void aroundCommits(Step before, Step after) {
    beforeCommit = before;
    afterCommit = after;
  }

  /** Returns the last report; fails if there is none. */
  public SourceProgress progress() {
    assertThat(progress).isNotNull();
    return Objects.requireNonNull(progress);
  }

  /** Returns the position and reason of each rejected row. */
  public List<String> rejections() {
    return List.copyOf(rejections);
  }

  public int commits() {
    return commits.get();
  }

  @Override
  public String name() {
    return "testing";
  }

  @Override
  public String id() {
    return id;
  }

  @Override
  public StreamSettings settings() {
    return settings;
  }

  @Override
  public ConnectionSettings connection() {
    return Objects.requireNonNull(connection);
  }

  @Override
  public ExternalDatabases databases() {
    return new ExternalDatabases(secrets);
  }

  @Override
  public Optional<String> secret(String name, String key) {
    return new SecretFolder(secrets).find(name, key);
  }

  @Override
  public String requireSecret(String name, String key) {
    return new SecretFolder(secrets).require(name, key);
  }

  @Override
  public Optional<Table> findTable(TableIdentifier name) {
    try {
      return Optional.of(loadTable(name));
    } catch (NoSuchTableException e) {
      return Optional.empty();
    }
  }

  @Override
  public Table loadTable(TableIdentifier name) {
    return statements.engine().warehouse().meta().catalog().loadTable(name);
  }

  @Override
  public Optional<String> findTableResource(TableIdentifier name) {
    return Optional.ofNullable(tableResource);
  }

  @Override
  public void execute(String sql) throws InterruptedException {
    statements.run(sql.startsWith("CREATE TABLE") ? sql + " WITH (commit_interval = '1s')" : sql);
  }

  @Override
  public Map<String, String> offsets(Table table) {
    Map<String, String> offsets = new HashMap<>();
    table
        .properties()
        .forEach(
            (key, value) -> {
              if (key.startsWith(prefix)) {
                offsets.put(key.substring(prefix.length()), value);
              }
            });
    return offsets;
  }

  @Override
  public ObjectStore store() {
    return statements.engine().warehouse().store();
  }

  @Override
  public SegmentStore segments() {
    return new SegmentStore(store());
  }

  @Override
  public AppliedChanges commit(
      TableIdentifier name,
      Table table,
      List<SegmentRef> segments,
      long rows,
      Map<String, String> expected,
      Map<String, String> updates)
      throws InterruptedException {
    Map<String, Optional<String>> before = new HashMap<>();
    Map<String, Optional<String>> after = new HashMap<>();
    updates.forEach((key, value) -> before.put(prefix + key, Optional.empty()));
    expected.forEach((key, value) -> before.put(prefix + key, Optional.of(value)));
    updates.forEach((key, value) -> after.put(prefix + key, Optional.of(value)));
    run(beforeCommit);
    AppliedChanges applied =
        statements
            .applier()
            .apply(
                new ChangeSet(name, table.uuid(), null, segments, before, after)
                    .withStrict(settings.commitsStrictly()));
    segments().delete(segments.stream().map(SegmentRef::location).toList());
    applied.rejections().forEach(row -> rejections.add(row.position() + ": " + row.reason()));
    commits.incrementAndGet();
    reportedRows.addAndGet(rows);
    run(afterCommit);
    return applied;
  }

  @Override
  public SourceTransaction begin() {
    return new TestingSourceTransaction(
        this, statements.engine().warehouse().meta().catalog(), transactionLock);
  }

  /** Returns the number of rows that the source has reported with its commits. */
  public long reportedRows() {
    return reportedRows.get();
  }

  void rollBackRows(long rows) {
    reportedRows.addAndGet(-rows);
  }

  private static void run(Step step) throws InterruptedException {
    try {
      step.run();
    } catch (InterruptedException | RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void report(SourceProgress reported) {
    progress = reported;
  }

  /** Stops the source and releases what it created on its server. */
  @Override
  public void close() throws InterruptedException {
    stop();
    source.drop(this);
  }
}
