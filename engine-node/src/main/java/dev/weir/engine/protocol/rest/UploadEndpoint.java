package dev.weir.engine.protocol.rest;

import dev.weir.contracts.query.FilePreview;
import dev.weir.contracts.query.FileUpload;
import dev.weir.contracts.query.FileUploads;
import dev.weir.contracts.query.QueryStatus;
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
 * Files into tables: the body is kept in a file and a COPY of it is submitted, so that loading is a
 * query as any other, with progress, history and cancel.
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

  /** Loads the body into a table, all of it or nothing. */
  @POST
  @Path("/{table}")
  @Consumes(MediaType.WILDCARD)
  @Operation(
      operationId = "uploadFile",
      summary = "Loads the body into NAMESPACE.TABLE, all of it or nothing",
      description =
          "What is not said about the file is found out from it. 'columns' (a,b) says which columns"
              + " of the table a file without a header has. The answer comes when the whole file"
              + " was received; how loading it goes on is in the query's 'stats'.")
  @APIResponse(
      responseCode = "202",
      description = "The query that loads it, as it is now",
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
              description = "The file",
              content =
                  @Content(
                      mediaType = MediaType.APPLICATION_OCTET_STREAM,
                      schema = @Schema(type = SchemaType.STRING, format = "binary")))
          InputStream body)
      throws IOException {
    return QueryEndpoint.accepted(
        uploads.load(sent(request, uri, table, format, fileName, bytes), body));
  }

  /** Says how the body would be loaded. */
  @POST
  @Path("/preview")
  @Consumes(MediaType.WILDCARD)
  @Operation(
      operationId = "previewFile",
      summary = "Says how a file would be loaded: its options, columns and first rows",
      description =
          "The body is the file. For CSV and JSON its first part is enough, a megabyte for example:"
              + " then say partial=true, and a line that is cut at the end is left out. Nothing is"
              + " kept. Send the options that somebody changes, and in the end those of the answer"
              + " with the upload.")
  @APIResponse(
      responseCode = "200",
      description = "How it would be loaded",
      content = @Content(schema = @Schema(implementation = FilePreview.class)))
  public FilePreview preview(
      @Context ContainerRequestContext request,
      @Context UriInfo uri,
      @Parameter(description = "NAMESPACE.TABLE that it is for; absent: a new one")
          @QueryParam("table")
          @DefaultValue("")
          String table,
      @QueryParam("format") @Nullable String format,
      @Parameter(description = "Name of the file") @QueryParam("name") @DefaultValue("upload")
          String fileName,
      @Parameter(description = "Whether the body is only the first part of the file")
          @QueryParam("partial")
          @DefaultValue("false")
          boolean partial,
      @HeaderParam(HttpHeaders.CONTENT_LENGTH) @DefaultValue("-1") long bytes,
      @RequestBody(
              required = true,
              description = "The file, or its first part",
              content =
                  @Content(
                      mediaType = MediaType.APPLICATION_OCTET_STREAM,
                      schema = @Schema(type = SchemaType.STRING, format = "binary")))
          InputStream body)
      throws IOException {
    return uploads.preview(sent(request, uri, table, format, fileName, bytes), body);
  }

  private static FileUpload sent(
      ContainerRequestContext request,
      UriInfo uri,
      String table,
      @Nullable String format,
      String fileName,
      long bytes) {
    return new FileUpload(
        RequestCaller.of(request), table, format, fileName, bytes, uri.getQueryParameters());
  }
}
