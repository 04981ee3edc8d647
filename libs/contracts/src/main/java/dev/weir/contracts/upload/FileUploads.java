package dev.weir.contracts.upload;

import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryStatus;
import java.io.IOException;
import java.io.InputStream;

/**
 * Accepts uploaded files and loads them into tables through the {@link QueryGateway}. Thread-safe.
 */
public interface FileUploads {

  /**
   * Reads {@code body} completely and submits a COPY statement for it, so that the load has
   * progress, history and cancellation like any other query. An interrupted upload leaves no data
   * behind.
   *
   * @return the status of the submitted query
   * @throws dev.weir.contracts.error.WeirException BAD_REQUEST, BAD_INPUT_FILE, DISK_FULL, or a
   *     failure of {@link QueryGateway#submit}; nothing is stored in these cases
   * @throws IOException if reading the body fails
   */
  QueryStatus load(FileUpload upload, InputStream body) throws IOException;

  /**
   * Reads {@code body}, a whole file or its beginning, and returns how it would be loaded. Nothing
   * is stored.
   *
   * @param upload the upload; an empty table name previews a load into a new table
   * @throws dev.weir.contracts.error.WeirException BAD_REQUEST, BAD_INPUT_FILE, DISK_FULL,
   *     TABLE_NOT_FOUND
   * @throws IOException if reading the body fails
   */
  FilePreview preview(FileUpload upload, InputStream body) throws IOException;
}
