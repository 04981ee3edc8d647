package dev.weir.worker.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.config.DatabaseConfig;
import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.GetWarehouseSettingsRequest;
import dev.weir.contracts.meta.v1.ListChangesRequest;
import dev.weir.contracts.meta.v1.ListChangesResponse;
import dev.weir.contracts.meta.v1.MetaServiceGrpc;
import dev.weir.contracts.meta.v1.MetaStreamServiceGrpc;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.ResolveRequest;
import dev.weir.contracts.meta.v1.ResolveResponse;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.contracts.query.ForwardingQueryGateway;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.content.Authorship;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.content.Sharing;
import dev.weir.database.content.StoredContent;
import dev.weir.database.identity.ContentIdentity;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.jdbc.JdbcStatements;
import dev.weir.database.schedule.ScheduleRepository;
import dev.weir.queue.Claim;
import dev.weir.queue.ContentJobs;
import dev.weir.queue.Coordination;
import dev.weir.queue.Job;
import dev.weir.queue.JobEnd;
import dev.weir.queue.JobFilter;
import dev.weir.queue.JobQueue;
import dev.weir.queue.QueueLimits;
import dev.weir.queue.database.DatabaseCoordination;
import dev.weir.worker.run.TeamContent;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests schedules against a real database with a test-controlled clock. */
class ScheduleTickerIT {
  private static final Instant NINE = Instant.parse("2026-01-05T09:00:00Z");
  private static final ContentKey KEY = new ContentKey("default", ContentKind.NOTEBOOK, "a");

  @TempDir Path folder;
  private MetadataDatabase database;
  private Coordination coordination;
  private JobQueue queue;

  /** A channel without a server, because no schedule in this test has table triggers. */
  private final ManagedChannel unconnected = InProcessChannelBuilder.forName("unconnected").build();

  private final TestingGateway gateway = new TestingGateway();

  /** Records the expected queries, and supports no other call. */
  private static final class TestingGateway extends ForwardingQueryGateway {
    private final List<String> expected = new ArrayList<>();
    private boolean failing;

    TestingGateway() {
      super(null);
    }

    @Override
    public void expectQuery(@Nullable String cluster, Duration delay) {
      expected.add(cluster + " in " + delay.toSeconds());
      if (failing) {
        throw new IllegalStateException("the gateway failed");
      }
    }
  }

  /** Resolves every name to one table. */
  private static final class TestingMeta extends MetaServiceGrpc.MetaServiceImplBase {
    private volatile long snapshot;

    @Override
    public void getWarehouseSettings(
        GetWarehouseSettingsRequest request, StreamObserver<WarehouseSettings> observer) {
      observer.onNext(WarehouseSettings.getDefaultInstance());
      observer.onCompleted();
    }

    @Override
    public void resolve(ResolveRequest request, StreamObserver<ResolveResponse> client) {
      client.onNext(
          ResolveResponse.newBuilder()
              .addRelations(Relation.newBuilder().setSnapshotId(snapshot))
              .build());
      client.onCompleted();
    }
  }

  /** Reports that any table may have changed. */
  private static final class TestingChanges
      extends MetaStreamServiceGrpc.MetaStreamServiceImplBase {
    @Override
    public void listChanges(
        ListChangesRequest request, StreamObserver<ListChangesResponse> client) {
      client.onNext(ListChangesResponse.newBuilder().setIncomplete(true).build());
      client.onCompleted();
    }
  }

  @BeforeEach
  void open() {
    database = MetadataDatabase.open(DatabaseConfig.onDisk(folder));
    coordination = new DatabaseCoordination(database, QueueLimits.standard());
    queue = coordination.jobs();
  }

  @AfterEach
  void close() {
    coordination.close();
    database.close();
    unconnected.shutdownNow();
  }

  private ScheduleTicker ticker() {
    return new ScheduleTicker(
        database,
        new SnapshotWatch(MetaServiceGrpc.newBlockingStub(unconnected)),
        new TeamContent(MetaServiceGrpc.newBlockingStub(unconnected)),
        queue,
        gateway);
  }

  private void store(long version, String schedule) {
    String resource =
        "{\"kind\": \"Notebook\", \"metadata\": {\"namespace\": \"default\", \"name\": \"a\"},"
            + " \"spec\": {"
            + schedule
            + "}}";
    StoredContent content =
        new StoredContent(
            openSummary(KEY, "A", null, 1, List.of(), version, "ada", 1, version), resource);
    ContentRepository contents = new ContentRepository(database);
    assertThat(version == 1 ? contents.insert(content, "ada") : contents.replace(content, "ada"))
        .isTrue();
  }

  private static String cron(String text) {
    return "\"schedule\": {\"cron\": \"" + text + "\", \"timeZone\": \"UTC\"}";
  }

  private static Instant minute(int count) {
    return NINE.plus(Duration.ofMinutes(count));
  }

  private List<Job> jobs() {
    return queue.list(new JobFilter("default", null, null, 100));
  }

  private void work() throws InterruptedException {
    Claim claim = queue.claim(Set.of("notebook"), "w", Duration.ofSeconds(30)).orElseThrow();
    queue.end(claim, new JobEnd.Succeeded(null));
  }

  @Test
  void shouldSubmitNothingForARestoredObjectUntilItIsResumed() {
    store(1, cron("*/5 * * * *"));
    database.transact(
        connection -> JdbcStatements.update(connection, "UPDATE content SET restored = 1"));
    // Applying the resource again does not resume it.
    store(2, cron("*/1 * * * *"));
    ScheduleTicker ticker = ticker();
    ticker.tick(NINE, true);
    ticker.tick(minute(1), true);
    assertThat(jobs()).isEmpty();

    assertThat(new ScheduleRepository(database).resumeRestored("default")).isEqualTo(1);
    ticker.tick(minute(1).plusSeconds(30), true);
    assertThat(jobs()).isEmpty();
    ticker.tick(minute(2), true);
    assertThat(jobs()).hasSize(1);
  }

  @Test
  void shouldSubmitOneJobPerScheduledTime() throws InterruptedException {
    // Given
    store(1, cron("*/1 * * * *"));
    ScheduleTicker ticker = ticker();
    ScheduleTicker other = ticker();
    ticker.tick(NINE, true);
    other.tick(NINE, true);
    assertThat(jobs()).isEmpty();

    // When two schedulers both act as leader
    for (int minute = 1; minute <= 3; minute++) {
      ticker.tick(minute(minute), true);
      other.tick(minute(minute), true);
      ticker.tick(minute(minute).plusSeconds(30), true);
      assertThat(jobs()).hasSize(minute);
      work();
    }

    // Then
    Job job = jobs().getFirst();
    assertThat(job.subject()).isEqualTo("Notebook default/a");
    assertThat(job.principal()).isEqualTo("ada");
    assertThat(job.arguments()).startsWith("{\"slug\":\"a\",\"id\":");
  }

  @Test
  void shouldNotScheduleADraft() {
    String resource =
        "{\"metadata\": {\"annotations\": {\"weir.dev/draft-of\": \"b\"}}, \"spec\": {"
            + cron("* * * * *")
            + "}}";
    new ContentRepository(database)
        .insert(
            new StoredContent(openSummary(KEY, "A", null, 1, List.of(), 1, "ada", 1, 1), resource),
            "ada");
    ScheduleTicker ticker = ticker();

    ticker.tick(NINE, true);
    ticker.tick(minute(1), true);

    assertThat(jobs()).isEmpty();
  }

  @Test
  void shouldSubmitTheNextReportWhileADeliveryIsRetried() throws InterruptedException {
    // Given
    ContentKey key = new ContentKey("default", ContentKind.REPORT, "r");
    String resource = "{\"kind\": \"Report\", \"spec\": {" + cron("* * * * *") + "}}";
    new ContentRepository(database)
        .insert(
            new StoredContent(openSummary(key, "R", null, 1, List.of(), 1, "ada", 1, 1), resource),
            "ada");
    ScheduleTicker ticker = ticker();
    ticker.tick(NINE, true);
    ticker.tick(minute(1), true);
    Claim claim = queue.claim(Set.of("report"), "w", Duration.ofSeconds(30)).orElseThrow();
    ticker.tick(minute(2), true);
    assertThat(jobs()).hasSize(1);

    // When
    WeirException greylisted = new WeirException(ErrorCode.UNAVAILABLE, "Greylisted.");
    queue.end(claim, new JobEnd.Deferred(ErrorBody.of(greylisted, null).error(), 900_000));
    ticker.tick(minute(3), true);

    // Then
    assertThat(jobs()).hasSize(2);
  }

  @Test
  void shouldPassNeitherScheduleNorJobToANotebookThatTakesTheName() throws InterruptedException {
    // Given
    store(1, cron("* * * * *"));
    ScheduleTicker ticker = ticker();
    ticker.tick(NINE, true);
    ticker.tick(minute(1), true);
    work();
    ContentRepository contents = new ContentRepository(database);
    assertThat(ContentJobs.find(contents, KEY.kind(), jobs().getFirst())).isPresent();

    // When a notebook without a schedule replaces it between two ticks
    contents.delete(KEY);
    contents.insert(
        new StoredContent(openSummary(KEY, "B", null, 1, List.of(), 1, "eve", 2, 2), "{}"), "eve");
    ticker.tick(minute(2), true);

    // Then
    assertThat(jobs()).hasSize(1);
    assertThat(ContentJobs.find(contents, KEY.kind(), jobs().getFirst())).isEmpty();
  }

  @Test
  void shouldCatchUpMissedTimesWithOneJob() throws InterruptedException {
    // Given
    store(1, cron("0 * * * *"));
    ticker().tick(NINE, true);

    // When no scheduler runs for a day, and then a new one starts
    Instant nextDay = NINE.plus(Duration.ofHours(24)).plusSeconds(90);
    ScheduleTicker later = ticker();
    later.tick(nextDay, true);
    work();
    later.tick(nextDay.plusSeconds(1), true);

    // Then
    assertThat(jobs()).hasSize(1);
    later.tick(NINE.plus(Duration.ofHours(25)), true);
    assertThat(jobs()).hasSize(2);
  }

  @Test
  void shouldSkipATimeWhileThePreviousJobRuns() throws InterruptedException {
    store(1, cron("*/1 * * * *"));
    ScheduleTicker ticker = ticker();
    ticker.tick(NINE, true);
    ticker.tick(minute(1), true);
    ticker.tick(minute(2), true);
    assertThat(jobs()).hasSize(1);

    work();
    ticker.tick(minute(2).plusSeconds(1), true);
    assertThat(jobs()).hasSize(1);
    ticker.tick(minute(3), true);
    assertThat(jobs()).hasSize(2);
  }

  @Test
  void shouldFollowScheduleChanges() {
    store(1, cron("0 12 * * *"));
    ScheduleTicker ticker = ticker();
    ticker.tick(NINE, true);
    store(2, cron("5 9 * * *"));
    ticker.tick(minute(1), true);
    ticker.tick(minute(5), true);
    assertThat(jobs()).hasSize(1);

    // Store an invalid schedule, as older releases allowed, and then a version without a schedule.
    store(3, cron("often"));
    ticker.tick(minute(10), true);
    store(4, "\"title\": \"A\"");
    ticker.tick(NINE.plus(Duration.ofDays(9)), true);
    assertThat(jobs()).hasSize(1);
  }

  @Test
  void shouldRecoverWhenTheClockIsSetBack() throws InterruptedException {
    // Given a next run time computed while the clock was a year ahead
    store(1, cron("*/1 * * * *"));
    ScheduleTicker ticker = ticker();
    ticker.tick(NINE.plus(Duration.ofDays(365)), true);

    // When
    ticker.tick(minute(1), true);
    ticker.tick(minute(2), true);

    // Then
    assertThat(jobs()).hasSize(1);
  }

  private static ContentSummary openSummary(
      ContentKey key,
      String title,
      @Nullable String folder,
      int parts,
      List<String> relations,
      long version,
      String ownerId,
      long createdEpochMillis,
      long updatedEpochMillis) {
    return new ContentSummary(
        key,
        title,
        folder,
        parts,
        relations,
        version,
        ownerId,
        createdEpochMillis,
        updatedEpochMillis,
        Sharing.OPEN,
        new Authorship(List.of(ownerId), updatedEpochMillis),
        new ContentIdentity(
            UUID.nameUUIDFromBytes(
                    (key.kind() + title + createdEpochMillis).getBytes(StandardCharsets.UTF_8))
                .toString(),
            false,
            Map.of()));
  }

  @Test
  void shouldAnnounceARunToTheClusterOfItsQueriesUnlessItsTablesAreUnchanged() throws Exception {
    // Given an hourly report of a notebook
    ContentRepository contents = new ContentRepository(database);
    String metadata = "\"metadata\": {\"namespace\": \"default\", \"name\": \"a\"}";
    String notebook =
        """
        {"kind": "Notebook", %s, "spec": {"computeClusterRef": {"name": "etl"}}}""";
    String report =
        """
        {"kind": "Report", %s, "spec": {%s, "content": {"notebookRef": {"name": "a"}}}}""";
    ContentKey reportKey = new ContentKey("default", ContentKind.REPORT, "a");
    for (StoredContent content :
        List.of(
            new StoredContent(
                openSummary(KEY, "A", null, 1, List.of("default.t"), 1, "ada", 1, 1),
                notebook.formatted(metadata)),
            new StoredContent(
                openSummary(reportKey, "A", null, 1, List.of(), 1, "ada", 2, 2),
                report.formatted(metadata, cron("0 * * * *"))))) {
      assertThat(contents.insert(content, "ada")).isTrue();
    }
    TestingMeta meta = new TestingMeta();
    Server server =
        InProcessServerBuilder.forName(folder.toString())
            .addService(meta)
            .addService(new TestingChanges())
            .build();
    ManagedChannel channel = InProcessChannelBuilder.forName(folder.toString()).build();
    ScheduleTicker ticker =
        new ScheduleTicker(
            database,
            new SnapshotWatch(MetaServiceGrpc.newBlockingStub(channel)),
            new TeamContent(MetaServiceGrpc.newBlockingStub(channel)),
            queue,
            gateway);
    try {
      server.start();

      // When the first run approaches
      List.of(1, 58, 59, 59, 60).forEach(count -> ticker.tick(minute(count), false));
      assertThat(gateway.expected).containsExactly("etl in 60");

      // When the table changes only shortly before the second
      ticker.tick(minute(119), false);
      meta.snapshot++;
      ticker.tick(minute(119).plusSeconds(30), false);
      assertThat(gateway.expected).containsExactly("etl in 60", "etl in 30");

      // When an announcement fails, the tick completes
      gateway.failing = true;
      ticker.tick(minute(119).plusSeconds(50), false);
      assertThat(gateway.expected).endsWith("etl in 10");
    } finally {
      channel.shutdownNow();
      server.shutdownNow();
    }
  }
}
