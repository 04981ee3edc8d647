package dev.weir.engine.task.wire;

import dev.weir.contracts.engine.v1.CatalogFailure;
import dev.weir.contracts.engine.v1.Failure;
import dev.weir.contracts.engine.v1.Neighbour;
import dev.weir.contracts.engine.v1.UploadedFile;
import dev.weir.contracts.engine.v1.WriteDone;
import dev.weir.contracts.engine.v1.WriteLineage;
import dev.weir.contracts.engine.v1.WriteStart;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.meta.v1.ClusterDefinition;
import dev.weir.contracts.meta.v1.TableName;
import dev.weir.contracts.query.Derivation;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.command.write.WriteOutcome;
import dev.weir.engine.command.write.WriteTask;
import dev.weir.engine.load.upload.Upload;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.file.WriteResult;
import dev.weir.engine.write.table.CommitFailures;
import java.util.List;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.AlreadyExistsException;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.apache.iceberg.exceptions.NoSuchTableException;
import org.apache.iceberg.exceptions.ValidationException;
import org.jspecify.annotations.Nullable;

/** Converts the parts of a write to and from protobuf messages. Stateless. */
public final class WriteMessages {
  private WriteMessages() {}

  public static WriteStart start(
      WriteTask task, @Nullable ClusterDefinition cluster, @Nullable Neighbour peer) {
    QueryRequest request = task.context().request();
    WriteStart.Builder start =
        WriteStart.newBuilder()
            .setTask(TaskMessages.builder(task.context(), cluster, peer))
            .setOrigin(request.origin().kind().name())
            .setReceivesWarnings(request.receivesWarnings())
            .setTranslated(task.context().translated())
            .setReplace(task.replace());
    if (request.writeId() != null) {
      start.setWriteId(request.writeId());
    }
    if (request.parameterRows() != null) {
      start.setParameterRows(request.parameterRows());
    }
    if (task.changes() != null) {
      start.setChanges(ApplyMessages.message(task.changes()));
    }
    for (Upload upload : task.uploads()) {
      start.addUploads(
          UploadedFile.newBuilder()
              .setId(upload.id())
              .setName(upload.fileName())
              .setBytes(upload.bytes()));
    }
    return start.build();
  }

  /** Rebuilds the write's context on the node. */
  public static QueryContext context(WriteStart start) {
    Origin origin = Origin.of(Origin.Kind.valueOf(start.getOrigin()));
    QueryContext plain = TaskMessages.context(start.getTask(), origin);
    QueryRequest request =
        plain
            .request()
            .withReceivesWarnings(start.getReceivesWarnings())
            .withWriteId(start.hasWriteId() ? start.getWriteId() : null);
    return new QueryContext(
            plain.queryId(),
            start.hasParameterRows()
                ? request.withParameterRows(start.getParameterRows())
                : request,
            plain.submitted(),
            plain.deadline(),
            plain.peer())
        .withTranslated(start.getTranslated());
  }

  public static WriteDone message(WriteOutcome outcome) {
    WriteResult result = outcome.result();
    WriteDone.Builder done =
        WriteDone.newBuilder()
            .setRows(result.rows())
            .setFilesAdded(result.files())
            .setBytes(result.bytes())
            .setRejectedRows(result.rejectedRows())
            .addAllNotes(result.notes())
            .setFilesRemoved(outcome.filesRemoved());
    if (result.rejectReport() != null) {
      done.setRejectReport(result.rejectReport());
    }
    if (outcome.applied() != null) {
      done.setApplied(ApplyMessages.message(outcome.applied()));
    }
    return done.build();
  }

  public static WriteOutcome outcome(WriteDone done) {
    return new WriteOutcome(
        new WriteResult(
            done.getRows(),
            done.getFilesAdded(),
            done.getBytes(),
            done.getRejectedRows(),
            done.hasRejectReport() ? done.getRejectReport() : null,
            List.copyOf(done.getNotesList())),
        done.getFilesRemoved(),
        done.hasApplied() ? ApplyMessages.applied(done.getApplied()) : null);
  }

  public static WriteLineage message(Derivation target, List<Derivation> views) {
    return WriteLineage.newBuilder()
        .setTarget(json(target))
        .addAllViews(views.stream().map(WriteMessages::json).toList())
        .build();
  }

  public static void reportLineage(WriteLineage lineage, Progress progress) {
    progress.reportLineage(
        derivation(lineage.getTarget()),
        lineage.getViewsList().stream().map(WriteMessages::derivation).toList());
  }

  private static String json(Derivation derivation) {
    return JsonMappers.LENIENT.valueToTree(derivation).toString();
  }

  private static Derivation derivation(String json) {
    return InternalJson.read(JsonMappers.LENIENT, json, Derivation.class);
  }

  /**
   * Encodes the failure of a request.
   *
   * @param operation the operation, phrased to complete "could not …"
   */
  public static CatalogFailure message(RuntimeException failure, String operation) {
    CatalogFailure.Kind kind =
        switch (failure) {
          case CommitFailedException conflict -> CatalogFailure.Kind.COMMIT_FAILED;
          case ValidationException invalid -> CatalogFailure.Kind.VALIDATION_FAILED;
          case NoSuchTableException missing -> CatalogFailure.Kind.NO_SUCH_TABLE;
          case AlreadyExistsException exists -> CatalogFailure.Kind.ALREADY_EXISTS;
          default -> CatalogFailure.Kind.KIND_UNSPECIFIED;
        };
    Failure.Builder message =
        TaskMessages.message(CommitFailures.of(failure, operation)).toBuilder();
    if (kind != CatalogFailure.Kind.KIND_UNSPECIFIED) {
      message.setMessage(String.valueOf(failure.getMessage()));
    }
    return CatalogFailure.newBuilder().setKind(kind).setFailure(message).build();
  }

  /** Returns the exception that the gateway's catalog threw. */
  public static RuntimeException failure(CatalogFailure failure) {
    String message = failure.getFailure().getMessage();
    return switch (failure.getKind()) {
      case COMMIT_FAILED -> new CommitFailedException("%s", message);
      case VALIDATION_FAILED -> new ValidationException("%s", message);
      case NO_SUCH_TABLE -> new NoSuchTableException("%s", message);
      case ALREADY_EXISTS -> new AlreadyExistsException("%s", message);
      case KIND_UNSPECIFIED, UNRECOGNIZED -> TaskMessages.failure(failure.getFailure());
    };
  }

  public static TableIdentifier identifier(TableName name) {
    return TableIdentifier.of(
        Namespace.of(name.getNamespaceList().toArray(String[]::new)), name.getName());
  }
}
