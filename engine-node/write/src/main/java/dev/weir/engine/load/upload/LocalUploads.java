package dev.weir.engine.load.upload;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.upload.FilePreview;
import dev.weir.contracts.upload.FileUpload;
import dev.weir.contracts.upload.FileUploads;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles uploads for a gateway in the same process. The request body is stored in a file until its
 * COPY statement ends.
 */
public final class LocalUploads implements FileUploads {
  private static final Logger LOG = LoggerFactory.getLogger(LocalUploads.class);

  /** The request parameter that names the ComputeCluster that runs the load. */
  private static final String CLUSTER = "cluster";

  private final QueryGateway gateway;
  private final UploadDirectory uploads;
  private final Previewer previewer;

  public LocalUploads(QueryGateway gateway, UploadDirectory uploads, Previewer previewer) {
    this.gateway = gateway;
    this.uploads = uploads;
    this.previewer = previewer;
  }

  /** Previews how an uploaded file would be loaded. */
  @FunctionalInterface
  public interface Previewer {
    /**
     * @throws InterruptedException if the process is shutting down
     */
    FilePreview preview(FileUpload request, Upload file) throws InterruptedException;
  }

  @Override
  public QueryStatus load(FileUpload request, InputStream body) throws IOException {
    Map<String, List<String>> options = new HashMap<>(request.options());
    List<String> clusters = options.remove(CLUSTER);
    CopyStatement copy = CopyStatement.of(request.table(), request.format(), options);
    List<Upload> files = receive(request, body);
    try {
      String sql = copy.from(files.stream().map(Upload::reference).toList());
      QueryHandle query =
          gateway.submit(
              QueryRequest.of(request.caller(), sql, Origin.of(originOf(request)))
                  .withCluster(clusters == null ? null : clusters.getLast()));
      discardAtEnd(query, files);
      return query.status();
    } catch (RuntimeException failure) {
      files.forEach(this::discard);
      throw failure;
    }
  }

  private List<Upload> receive(FileUpload request, InputStream body) throws IOException {
    List<String> archive = request.options().getOrDefault(CopyStatement.ARCHIVE, List.of());
    if (archive.isEmpty()) {
      return List.of(uploads.receive(request.caller(), request.fileName(), request.bytes(), body));
    }
    if (!archive.getLast().equals("tar")) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "unsupported archive format " + archive.getLast(),
          "Send several files as a tar archive, with archive=tar.");
    }
    return uploads.receiveTar(request.caller(), body);
  }

  @Override
  public FilePreview preview(FileUpload request, InputStream body) throws IOException {
    Upload upload = uploads.receive(request.caller(), request.fileName(), request.bytes(), body);
    try {
      return previewer.preview(request, upload);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new WeirException(ErrorCode.UNAVAILABLE, "the server is shutting down");
    } finally {
      uploads.discard(upload);
    }
  }

  /** The CLI identifies itself with a parameter; any other request counts as a REST client. */
  private static Origin.Kind originOf(FileUpload request) {
    List<String> origins = request.options().getOrDefault(CopyStatement.ORIGIN, List.of());
    return origins.contains(Origin.Kind.CLI.name()) ? Origin.Kind.CLI : Origin.Kind.REST;
  }

  private void discardAtEnd(QueryHandle query, List<Upload> files) {
    var unused =
        query.follow(
            status -> {
              if (status.state().isFinal()) {
                files.forEach(this::discard);
              }
            });
  }

  private void discard(Upload upload) {
    try {
      uploads.discard(upload);
    } catch (IOException failure) {
      LOG.warn("cannot delete an uploaded file: id=" + upload.id(), failure);
    }
  }
}
