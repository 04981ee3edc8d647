package dev.weir.web.server.query;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.upload.FilePreview;
import dev.weir.contracts.upload.FileUpload;
import dev.weir.contracts.upload.FileUploads;
import dev.weir.web.server.http.Callers;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/**
 * The REST endpoint for loading files into tables. It stages the body in a file and submits a COPY,
 * so that a load has progress, history and cancellation like any other query.
 */
@Path("/api/v1/uploads")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Queries")
public class UploadEndpoint {
  private final FileUploads uploads;

  public UploadEndpoint(FileUploads uploads) {
    this.uploads = uploads;
  }

  /** Loads the request body into a table atomically. */
  @POST
  @Path("/{table}")
  @Consumes(MediaType.WILDCARD)
  @Operation(
      operationId = "uploadFile",
      summary = "Loads the request body into NAMESPACE.TABLE atomically",
      description =
          "Options that are not specified are detected from the file. For a file "
              + "without a header, 'columns' (a,b) lists the table columns that the file "
              + "contains. The response is sent once the whole file is received; the query's "
              + "'stats' report the progress of the load. With the parameters 'session' and "
              + "'transaction', the load is part of that transaction.")
  @APIResponse(
      responseCode = "202",
      description = "The current status of the query that loads the file",
      content = @Content(schema = @Schema(implementation = QueryStatus.class)))
  public Response upload(
      @Context ContainerRequestContext request,
      @Context UriInfo uri,
      @PathParam("table") String table,
      @QueryParam("format") @Nullable String format,
      @QueryParam("name") @DefaultValue("upload") String fileName,
      @HeaderParam(HttpHeaders.CONTENT_LENGTH) @DefaultValue("-1") long bytes,
      @RequestBody(
              required = true,
              description = "The file contents",
              content =
                  @Content(
                      mediaType = MediaType.APPLICATION_OCTET_STREAM,
                      schema = @Schema(type = SchemaType.STRING, format = "binary")))
          InputStream body)
      throws IOException {
    return QueryEndpoint.accepted(
        uploads.load(toUpload(request, uri, table, format, fileName, bytes), body));
  }

  /** Previews how the request body would be loaded. */
  @POST
  @Path("/preview")
  @Consumes(MediaType.WILDCARD)
  @Operation(
      operationId = "previewFile",
      summary = "Previews how a file would be loaded: its options, columns and first rows",
      description =
          "The request body is the file. For CSV and JSON, the beginning of the file "
              + "(for example, one megabyte) is enough; in that case set partial=true, and an"
              + " incomplete last line is ignored. Nothing is stored. Repeat the preview with"
              + " any options that the user changes, then pass the options from the last "
              + "response to the upload.")
  @APIResponse(
      responseCode = "200",
      description = "The options, columns and first rows with which the file would be loaded",
      content = @Content(schema = @Schema(implementation = FilePreview.class)))
  public FilePreview preview(
      @Context ContainerRequestContext request,
      @Context UriInfo uri,
      @Parameter(description = "The target table as NAMESPACE.TABLE; omit for a new table")
          @QueryParam("table")
          @DefaultValue("")
          String table,
      @QueryParam("format") @Nullable String format,
      @Parameter(description = "Name of the file") @QueryParam("name") @DefaultValue("upload")
          String fileName,
      @Parameter(description = "Whether the body is only the beginning of the file")
          @QueryParam("partial")
          @DefaultValue("false")
          boolean partial,
      @HeaderParam(HttpHeaders.CONTENT_LENGTH) @DefaultValue("-1") long bytes,
      @RequestBody(
              required = true,
              description = "The file contents, or their beginning",
              content =
                  @Content(
                      mediaType = MediaType.APPLICATION_OCTET_STREAM,
                      schema = @Schema(type = SchemaType.STRING, format = "binary")))
          InputStream body)
      throws IOException {
    return uploads.preview(toUpload(request, uri, table, format, fileName, bytes), body);
  }

  private static FileUpload toUpload(
      ContainerRequestContext request,
      UriInfo uri,
      String table,
      @Nullable String format,
      String fileName,
      long bytes) {
    Map<String, List<String>> options = new HashMap<>(uri.getQueryParameters());
    List<String> session = options.remove("session");
    List<String> transaction = options.remove("transaction");
    Caller caller =
        QueryRequests.inSession(
            Callers.of(request),
            session == null ? null : session.getLast(),
            transaction == null ? null : transaction.getLast());
    return new FileUpload(caller, table, format, fileName, bytes, options);
  }
}
