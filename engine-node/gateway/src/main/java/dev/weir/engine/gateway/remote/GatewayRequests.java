package dev.weir.engine.gateway.remote;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.engine.v1.CallSequence;
import dev.weir.contracts.engine.v1.CatalogFailure;
import dev.weir.contracts.engine.v1.GatewayRequest;
import dev.weir.contracts.engine.v1.GatewayResponse;
import dev.weir.contracts.engine.v1.NamespaceLevels;
import dev.weir.contracts.engine.v1.ReadUpload;
import dev.weir.contracts.engine.v1.ReserveIdentity;
import dev.weir.contracts.engine.v1.SequenceValues;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.TableName;
import dev.weir.engine.analyzer.resolve.RelationName;
import dev.weir.engine.command.write.WriteTask;
import dev.weir.engine.execution.statement.DuckSessions;
import dev.weir.engine.load.upload.Upload;
import dev.weir.engine.session.SequenceScope;
import dev.weir.engine.session.Sequences;
import dev.weir.engine.task.wire.WriteMessages;
import dev.weir.engine.write.file.WriteResult;
import dev.weir.engine.write.table.CommitFailures;
import dev.weir.engine.write.table.IdentityCounters;
import dev.weir.engine.write.table.MetaCounters;
import dev.weir.sql.SqlText;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.util.List;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.exceptions.CommitStateUnknownException;
import org.jspecify.annotations.Nullable;

/**
 * Serves the requests of the compute node that runs a write, with the identity and privileges of
 * the statement's caller. Used for one attempt, by one thread.
 */
final class GatewayRequests {
  /** The size of the pieces in which an upload is sent. The gateway holds one piece per write. */
  private static final int CHUNK_BYTES = 256 << 10;

  private final WriteTask task;
  private final DuckSessions sessions;
  private final ServedTables tables;

  GatewayRequests(WriteTask task, DuckSessions sessions) {
    this.task = task;
    this.sessions = sessions;
    this.tables = new ServedTables(task);
  }

  /** Returns the result that the write's commit records, or null if it has not committed. */
  @Nullable WriteResult committed() {
    return tables.committed();
  }

  /**
   * Serves a request. A failure without effect is returned as the response.
   *
   * @throws WeirException if the write must end without the node deleting its files, because the
   *     commit may have succeeded or the object store is unreachable
   */
  GatewayResponse serve(GatewayRequest request) {
    try {
      return respond(request).build();
    } catch (RuntimeException failure) {
      String operation = "write to " + task.target();
      if (failure instanceof CommitStateUnknownException
          || CommitFailures.isStoreUnreachableFromCatalog(failure)) {
        throw CommitFailures.of(failure, operation);
      }
      CatalogFailure message = WriteMessages.message(failure, operation);
      return GatewayResponse.newBuilder().setFailure(message).build();
    }
  }

  private GatewayResponse.Builder respond(GatewayRequest request) {
    Caller caller = task.context().caller();
    GatewayResponse.Builder response = GatewayResponse.newBuilder();
    switch (request.getRequestCase()) {
      case RESOLVE -> {
        List<RelationName> names =
            request.getResolve().getNamesList().stream().map(RelationName::of).toList();
        response.setResolved(
            sessions.lookUpPinned(
                caller.withLimits(request.getResolve().getLimitedByList()), names));
      }
      case LIST_RELATIONS ->
          response.setRelations(
              sessions
                  .relations()
                  .listWithMacros(
                      caller.withLimits(request.getListRelations().getLimitedByList())));
      case REFRESH_COLUMNS -> request.getRefreshColumns().getNamesList().forEach(this::refresh);
      case LOAD_TABLE ->
          response.setTable(tables.load(WriteMessages.identifier(request.getLoadTable())));
      case STAGE_TABLE -> response.setTable(tables.stage(request.getStageTable()));
      case REFRESH_TABLE -> response.setTable(tables.refresh(request.getRefreshTable()));
      case COMMIT_TABLE -> tables.commit(request.getCommitTable());
      case FIND_NAMESPACE ->
          response.setExists(
              task.catalogs().namespaces(caller).namespaceExists(own(request.getFindNamespace())));
      case CREATE_NAMESPACE -> {
        Namespace namespace = own(request.getCreateNamespace());
        task.access().requireCreate(namespace, task.context());
        task.catalogs().namespaces(caller).createNamespace(namespace);
      }
      case RESERVE_IDENTITY -> response.setFirstValue(reserve(request.getReserveIdentity()));
      case CALL_SEQUENCE -> response.setSequenceValues(call(request.getCallSequence()));
      case READ_UPLOAD -> response.setChunk(read(request.getReadUpload()));
      case REQUEST_NOT_SET -> throw new IllegalStateException("the node sent an empty request");
    }
    return response;
  }

  /** Resolving an external table in the gateway updates its columns in the catalog. */
  private void refresh(TableName table) {
    String name = SqlText.table(table.getNamespaceList().toArray(String[]::new), table.getName());
    sessions.openEmpty(task.context(), "SELECT 1 FROM " + name).close();
  }

  private long reserve(ReserveIdentity request) {
    if (!tables.isLoaded(request.getTableUuid()) || request.getCount() < 1) {
      throw tables.notTheTarget("a counter of the table " + request.getTableUuid());
    }
    var counter =
        new IdentityCounters.Counter(
            request.getTableUuid(),
            request.getFieldId(),
            request.getStart(),
            request.getIncrement());
    return new MetaCounters(task.access())
        .reserve(task.context().caller(), counter, request.getCount());
  }

  private static SequenceValues.Builder call(CallSequence request) {
    var call =
        new Sequences.Call(
            request.getFunction(), request.getSequence(), request.getValue(), request.getCalled());
    int rows = Math.clamp(request.getRows(), 1, Sequences.ROWS_MAX);
    return SequenceValues.newBuilder()
        .addAllValues(SequenceScope.evaluate(SequenceScope.currentId(), call, rows));
  }

  private Namespace own(NamespaceLevels levels) {
    Namespace namespace = Namespace.of(levels.getLevelsList().toArray(String[]::new));
    if (!namespace.equals(task.target().namespace())) {
      throw tables.notTheTarget(namespace);
    }
    return namespace;
  }

  private ByteString read(ReadUpload request) {
    Upload upload =
        task.uploads().stream()
            .filter(each -> each.id().equals(request.getId()))
            .findAny()
            .orElseThrow(() -> tables.notTheTarget("upload " + request.getId()));
    try (RandomAccessFile file = new RandomAccessFile(upload.file().toFile(), "r")) {
      byte[] chunk = new byte[Math.clamp(upload.bytes() - request.getOffset(), 0, CHUNK_BYTES)];
      file.seek(request.getOffset());
      file.readFully(chunk);
      return UnsafeByteOperations.unsafeWrap(chunk);
    } catch (IOException failure) {
      throw new WeirException(
          ErrorCode.UNAVAILABLE,
          "the gateway cannot read the uploaded file " + upload.fileName(),
          "Nothing was loaded. Send the file again.",
          failure);
    }
  }
}
