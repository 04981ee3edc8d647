package dev.weir.server.app;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.storage.ObjectKeys;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.enterprise.inject.Instance;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/**
 * The endpoints that {@code ./weir backup} reads. Restricted to administrators, because they expose
 * all data and tokens.
 */
@Path("/api/v1/backup")
@Tag(name = "Backup")
@RunOnVirtualThread
public final class BackupResource {
  private static final String ZIP = "application/zip";

  private final Instance<StandaloneNode> node;

  BackupResource(Instance<StandaloneNode> node) {
    this.node = node;
  }

  /** Returns a snapshot of all state except table files, and the list of table files. */
  @GET
  @Produces(ZIP)
  @Operation(
      operationId = "getBackupPoint",
      summary = "Returns a snapshot of all state except table files, and the list of table files",
      description = "Used by './weir backup'. Requires an administrator.")
  @APIResponse(
      responseCode = "200",
      description = "A zip archive with the files of the data directory and tables.jsonl",
      content =
          @Content(mediaType = ZIP, schema = @Schema(type = SchemaType.STRING, format = "binary")))
  public Response point(
      @Context ContainerRequestContext request,
      @Parameter(hidden = true) @QueryParam("format") @Nullable String format) {
    requireAdmin(request);
    if (!"2".equals(format)) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "This server does not support the requested backup format.",
          "Use the CLI of the server's release, which sends format=2.");
    }
    StreamingOutput zip = out -> BackupSnapshotWriter.write(node.get(), out);
    return Response.ok(zip, ZIP).build();
  }

  /** Returns the content of a table file. */
  @GET
  @Path("/file")
  @Produces(MediaType.APPLICATION_OCTET_STREAM)
  @Operation(
      operationId = "getBackupFile",
      summary = "Returns the content of a table file",
      description = "Used by './weir backup'. Requires an administrator.")
  @APIResponse(
      responseCode = "200",
      description = "The file content",
      content =
          @Content(
              mediaType = MediaType.APPLICATION_OCTET_STREAM,
              schema = @Schema(type = SchemaType.STRING, format = "binary")))
  public Response file(
      @Context ContainerRequestContext request, @QueryParam("key") @Nullable String key)
      throws IOException {
    requireAdmin(request);
    if (key == null || !ObjectKeys.isKey(key)) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "'key' is missing or is not a valid object key.",
          "Use a key from tables.jsonl in the response of /api/v1/backup.");
    }
    try {
      InputStream file = node.get().store().open(key, 0);
      StreamingOutput bytes =
          out -> {
            try (file) {
              file.transferTo(out);
            }
          };
      return Response.ok(bytes, MediaType.APPLICATION_OCTET_STREAM).build();
    } catch (NoSuchFileException removed) {
      throw new WeirException(
          ErrorCode.RESOURCE_NOT_FOUND,
          "The file " + key + " no longer exists.",
          "Request a new list of table files from /api/v1/backup.",
          removed);
    }
  }

  private static void requireAdmin(ContainerRequestContext request) {
    if (!(request.getProperty("weir.caller") instanceof Caller caller) || !caller.admin()) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "Only administrators can read backups.",
          "Use the token that './weir token' prints.");
    }
  }
}
