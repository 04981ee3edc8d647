package dev.weir.meta.stream;

import static dev.weir.contracts.meta.v1.AppendLogResponse.Outcome.APPENDED;
import static dev.weir.contracts.meta.v1.AppendLogResponse.Outcome.BACKLOG_FULL;
import static dev.weir.contracts.meta.v1.AppendLogResponse.Outcome.DUPLICATE;
import static dev.weir.contracts.meta.v1.AppendLogResponse.Outcome.OUT_OF_ORDER;
import static dev.weir.contracts.meta.v1.AppendLogResponse.Outcome.TOO_MANY_CHANNELS;
import static dev.weir.meta.raft.TestingGroup.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.component.ComponentToken;
import dev.weir.contracts.config.MetaConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaStreamCalls;
import dev.weir.contracts.meta.StreamLimits;
import dev.weir.contracts.meta.v1.AppendLogRequest;
import dev.weir.contracts.meta.v1.AppendLogResponse;
import dev.weir.contracts.meta.v1.ChangeRecordRequest;
import dev.weir.contracts.meta.v1.ChannelName;
import dev.weir.contracts.meta.v1.ListActiveLogsRequest;
import dev.weir.contracts.meta.v1.ListRecordsRequest;
import dev.weir.contracts.meta.v1.LogRecord;
import dev.weir.contracts.meta.v1.LogSegment;
import dev.weir.contracts.meta.v1.LogStatus;
import dev.weir.contracts.meta.v1.LogTable;
import dev.weir.contracts.meta.v1.MetaServiceGrpc;
import dev.weir.contracts.meta.v1.ReadLogRequest;
import dev.weir.contracts.meta.v1.ReadLogResponse;
import dev.weir.contracts.meta.v1.RenewLeasesRequest;
import dev.weir.contracts.meta.v1.StoredRecord;
import dev.weir.contracts.meta.v1.TrimLogRequest;
import dev.weir.meta.TestingMeta;
import dev.weir.meta.backup.ExportedState;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.iceberg.HasTableOperations;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.Catalog;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.types.Types;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MetaStreamServiceIT {
  private static final AtomicLong NOW = new AtomicLong(System.currentTimeMillis());
  private static final Schema SCHEMA =
      new Schema(Types.NestedField.required(1, "id", Types.LongType.get()));

  private static TestingMeta meta;
  private static MetaStreamCalls calls;
  private static Catalog catalog;

  private TableIdentifier name;
  private LogTable table;

  @BeforeAll
  static void start(@TempDir Path folder) {
    InstantSource time = () -> Instant.ofEpochMilli(NOW.get());
    ComponentToken token = ComponentToken.of("0123456789abcdef0123456789abcdef");
    meta =
        TestingMeta.start(
            folder,
            time.withZone(ZoneOffset.UTC),
            new MetaConfig.Listen("127.0.0.1", 0, token, null));
    calls = new MetaStreamCalls(meta.service());
    catalog = meta.node().catalog("default");
  }

  @AfterAll
  static void stop() {
    meta.close();
  }

  @BeforeEach
  void createTable() {
    name = TableIdentifier.of("default", "t" + UUID.randomUUID());
    table =
        LogTable.newBuilder()
            .setTenant("default")
            .setUuid(catalog.createTable(name, SCHEMA).uuid().toString())
            .addNamespace("default")
            .setName(name.name())
            .build();
    NOW.addAndGet(Duration.ofHours(1).toMillis());
  }

  @Test
  void shouldAcceptEachOffsetOnceAndRefuseAnOvertakenBatch() {
    assertThat(append(batch("c", 1), batch("c", 1), batch("c", 4), batch("c", 3), batch("d", 3)))
        .containsExactly(APPENDED, DUPLICATE, APPENDED, OUT_OF_ORDER, APPENDED);
    AppendLogRequest.Batch.Builder ofBob = batch("c", 1);
    ofBob.getChannelBuilder().setPrincipalId("bob");
    assertThat(append(ofBob, batch("c", 1), batch("c", 2)))
        .containsExactly(APPENDED, DUPLICATE, OUT_OF_ORDER);

    assertWritesNothing(() -> assertThat(append(batch("c", 4))).containsExactly(DUPLICATE));
    assertThat(read().getRecordsList()).map(LogRecord::getSegmentsCount).containsExactly(3, 1);
    assertFails(ErrorCode.BAD_REQUEST, () -> append(batch("c".repeat(129), 1)));
    assertFails(ErrorCode.BAD_REQUEST, () -> append(batch("c", -1)));
  }

  @Test
  void shouldNumberRacingAppendsWithoutGapsOrDuplicates() {
    List<AppendLogResponse.Outcome> outcomes =
        IntStream.range(0, 40)
            .boxed()
            .gather(Gatherers.mapConcurrent(8, i -> append(batch("c" + i / 4, 0)).getFirst()))
            .toList();

    assertThat(outcomes).containsOnly(APPENDED, DUPLICATE).filteredOn(APPENDED::equals).hasSize(10);
    assertThat(read().getRecordsList())
        .map(record -> record.getPosition().getSequence())
        .isEqualTo(LongStream.rangeClosed(1, 10).boxed().toList());
  }

  @Test
  void shouldRepeatTheResponseOfAnAppendEvenAfterItsRecordWasTrimmed() {
    AppendLogRequest request = request(batch("c", 1).clearChannel()).build();
    AppendLogResponse first = calls.call(stub -> stub.appendLog(request));
    assertThat(trim(1)).containsExactly(request.getFile());

    AppendLogResponse repeated = calls.call(stub -> stub.appendLog(request));

    assertThat(repeated).isEqualTo(first);
    assertThat(read().getStatus().getAppended().getSequence()).isEqualTo(1);
    assertThat(trim(1)).isEmpty();
  }

  @Test
  void shouldRefuseNewBatchesWhileTheBacklogIsFull() {
    assertThat(append(request(batch("c", 1)).setBacklogBytesMax(1))).containsExactly(APPENDED);

    assertThat(append(request(batch("c", 1), batch("c", 2)).setBacklogBytesMax(150)))
        .containsExactly(DUPLICATE, BACKLOG_FULL);
    assertThat(append(request(batch("c", 2)).setBacklogRecordsMax(1)))
        .containsExactly(BACKLOG_FULL);

    trim(1);
    assertThat(append(request(batch("c", 2)).setBacklogRecordsMax(1))).containsExactly(APPENDED);
  }

  @Test
  void shouldReplaceOnlyAnExpiredChannelAtTheLimit() {
    append(
        IntStream.range(0, StreamLimits.CHANNELS_MAX)
            .mapToObj(i -> batch("c" + i, 0))
            .toArray(AppendLogRequest.Batch.Builder[]::new));
    assertThat(append(batch("new", 0), batch("c0", 1)))
        .containsExactly(TOO_MANY_CHANNELS, APPENDED);

    NOW.addAndGet(StreamLimits.CHANNEL_RETENTION.toMillis() + 1);

    assertThat(append(batch("new", 0), batch("c0", 1))).containsExactly(APPENDED, DUPLICATE);
  }

  @Test
  void shouldFollowARenameAndDeleteTheLogWithItsTable() throws IOException {
    append(batch("c", 1));
    TableIdentifier renamed = TableIdentifier.of("default", "renamed");
    catalog.renameTable(name, renamed);
    catalog.createTable(name, SCHEMA);
    assertThat(active()).map(log -> log.getTable().getName()).containsExactly("renamed");
    Path directory = Path.of(URI.create(catalog.loadTable(renamed).location())).resolve("stream");
    Path object = Files.createFile(Files.createDirectories(directory).resolve("1.arrows"));

    catalog.dropTable(renamed, true);

    assertFails(ErrorCode.TABLE_NOT_FOUND, () -> append(batch("c", 2)));
    assertThat(active()).isEmpty();
    await(() -> !Files.exists(object) && !exportedState().backlogs().containsKey(table.getUuid()));
  }

  @Test
  void shouldNotPurgeTheObjectsOfAnotherTableAtTheSameLocation() throws IOException {
    String location = catalog.loadTable(name).location();
    Path directory = Path.of(URI.create(location)).resolve("stream");
    Path object = Files.createFile(Files.createDirectories(directory).resolve("1.arrows"));
    TableIdentifier other = TableIdentifier.of("default", "other");
    Table purged = catalog.buildTable(other, SCHEMA).withLocation(location).create();
    String metadata = ((HasTableOperations) purged).operations().current().metadataFileLocation();

    catalog.dropTable(other, true);

    await(() -> !Files.exists(Path.of(URI.create(metadata))));
    assertThat(object).exists();
  }

  @Test
  void shouldListALogOnlyWhileItIsInUse() {
    assertThat(active()).isEmpty();
    append(batch("c", 1));
    NOW.addAndGet(LogReader.ACTIVE_AFTER_APPEND.toMillis());
    assertThat(active()).map(LogStatus::getLagMillis).containsExactly(60_000L);

    trim(1);

    assertThat(active()).isEmpty();
  }

  @Test
  void shouldRetainTheObjectsThatABackupLists() {
    append(batch("c", 1));
    String listed = read().getRecords(0).getFile();
    assertThat(meta.node().backUp().keys()).anyMatch(key -> key.endsWith("/stream/" + listed));
    NOW.addAndGet(Duration.ofMinutes(1).toMillis());
    append(batch("c", 2));
    String later = read().getRecords(1).getFile();

    assertThat(trim(2)).containsExactly(later);
  }

  @Test
  void shouldHandALeaseOverOnlyAfterItsReleaseOrExpiry() {
    assertThat(renew("a", "x", "y")).containsExactly("x", "y");
    assertWritesNothing(() -> assertThat(renew("a", "x", "y")).containsExactly("x", "y"));
    assertWritesNothing(() -> assertThat(renew("b", "x", "y")).isEmpty());

    NOW.addAndGet(7_000);
    assertThat(renew("a", "x")).containsExactly("x");
    NOW.addAndGet(7_000);
    assertThat(renew("b", "x", "y")).containsExactly("y");
    NOW.addAndGet(1_000);

    assertThat(renew("b", "x", "y")).containsExactly("x", "y");
    assertThat(renew("a", "x")).isEmpty();
  }

  @Test
  void shouldChangeARecordOnlyAtItsExpectedVersion() {
    ChangeRecordRequest create = change().setJson("{}").setExpectedVersion(0).build();
    long version = calls.call(stub -> stub.changeRecord(create)).getVersion();
    assertThat(calls.call(stub -> stub.changeRecord(create)).getVersion()).isEqualTo(version);
    assertFails(ErrorCode.COMMIT_CONFLICT, () -> send(change().setExpectedVersion(0)));
    assertFails(ErrorCode.COMMIT_CONFLICT, () -> send(change().setExpectedVersion(version - 1)));
    assertFails(ErrorCode.BAD_REQUEST, () -> send(change().setJson("x".repeat(65_537))));
    assertThat(records()).map(StoredRecord::getVersion).containsExactly(version);

    send(change().setExpectedVersion(version));

    assertThat(records()).isEmpty();
  }

  @Test
  void shouldRefuseACallerWithoutTheComponentToken() {
    ManagedChannel channel =
        Grpc.newChannelBuilderForAddress(
                "127.0.0.1",
                meta.node().grpcPort().orElseThrow(),
                InsecureChannelCredentials.create())
            .build();
    try {
      assertFails(ErrorCode.UNAUTHENTICATED, () -> appendThrough(channel));
    } finally {
      channel.shutdownNow();
    }
  }

  private void appendThrough(ManagedChannel channel) {
    new MetaStreamCalls(MetaServiceGrpc.newBlockingStub(channel))
        .call(stub -> stub.appendLog(request(batch("c", 1)).build()));
  }

  private static AppendLogRequest.Batch.Builder batch(String channel, long offset) {
    return AppendLogRequest.Batch.newBuilder()
        .setSegment(LogSegment.newBuilder().setBytes(100).setRows(10))
        .setChannel(ChannelName.newBuilder().setPrincipalId("ada").setName(channel))
        .setOffset(offset);
  }

  private AppendLogRequest.Builder request(AppendLogRequest.Batch.Builder... batches) {
    AppendLogRequest.Builder request =
        AppendLogRequest.newBuilder()
            .setTable(table)
            .setFile(UUID.randomUUID() + ".arrows")
            .setBacklogBytesMax(1 << 20)
            .setBacklogRecordsMax(100);
    List.of(batches).forEach(request::addBatches);
    return request;
  }

  private List<AppendLogResponse.Outcome> append(AppendLogRequest.Batch.Builder... batches) {
    return append(request(batches));
  }

  private static List<AppendLogResponse.Outcome> append(AppendLogRequest.Builder request) {
    return calls.call(stub -> stub.appendLog(request.build())).getResultsList().stream()
        .map(AppendLogResponse.Result::getOutcome)
        .toList();
  }

  private ReadLogResponse read() {
    ReadLogRequest request = ReadLogRequest.newBuilder().setTable(table).setRecordsMax(100).build();
    return calls.call(stub -> stub.readLog(request));
  }

  private List<String> trim(long sequence) {
    TrimLogRequest request =
        TrimLogRequest.newBuilder()
            .setTable(table)
            .setLogId(read().getStatus().getLogId())
            .setSequence(sequence)
            .build();
    return calls.call(stub -> stub.trimLog(request)).getFilesList();
  }

  private List<LogStatus> active() {
    ListActiveLogsRequest request = ListActiveLogsRequest.newBuilder().setTenant("default").build();
    return calls.call(stub -> stub.listActiveLogs(request)).getLogsList().stream()
        .filter(log -> log.getTable().getUuid().equals(table.getUuid()))
        .toList();
  }

  private static ExportedState exportedState() {
    try {
      return ExportedState.parse(new ByteArrayInputStream(meta.node().backUp().state()));
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private static List<String> renew(String holder, String... names) {
    RenewLeasesRequest request =
        RenewLeasesRequest.newBuilder()
            .setHolder(holder)
            .addAllNames(List.of(names))
            .setTtlMillis(8_000)
            .build();
    return calls.call(stub -> stub.renewLeases(request)).getHeldList();
  }

  private static ChangeRecordRequest.Builder change() {
    return ChangeRecordRequest.newBuilder()
        .setTenant("default")
        .setRequestId(UUID.randomUUID().toString())
        .setKind("stream")
        .setName("orders");
  }

  private static void send(ChangeRecordRequest.Builder change) {
    calls.call(stub -> stub.changeRecord(change.build()));
  }

  private static List<StoredRecord> records() {
    ListRecordsRequest request =
        ListRecordsRequest.newBuilder().setTenant("default").setKind("stream").build();
    return calls.call(stub -> stub.listRecords(request)).getRecordsList();
  }

  /** Repeats the call, because Ratis follows the last write with one entry of its own. */
  private static void assertWritesNothing(Runnable call) {
    long before = meta.node().status().appliedIndex();
    IntStream.range(0, 5).forEach(unused -> call.run());
    assertThat(meta.node().status().appliedIndex()).isLessThanOrEqualTo(before + 1);
  }

  private static void assertFails(ErrorCode code, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(WeirException.class, e -> assertThat(e.code()).isEqualTo(code));
  }
}
