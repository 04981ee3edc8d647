package dev.weir.server.app;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Caller;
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
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** What {@code ./weir backup} reads. For administrators: it has every row and every token. */
@Path("/api/v1/backup")
@Tag(name = "Backup")
@RunOnVirtualThread
public final class BackupResource {
  private static final String ZIP = "application/zip";

  private final Instance<LocalNode> node;

  BackupResource(Instance<LocalNode> node) {
    this.node = node;
  }

  /** Everything but the files of tables, and the list of those. */
  @GET
  @Produces(ZIP)
  @Operation(
      operationId = "getBackupPoint",
      summary = "All state but the files of tables at one moment, and the list of those files",
      description = "Made for './weir backup'; for administrators.")
  @APIResponse(
      responseCode = "200",
      description = "Files of the data folder, and tables.jsonl",
      content =
          @Content(mediaType = ZIP, schema = @Schema(type = SchemaType.STRING, format = "binary")))
  public Response point(@Context ContainerRequestContext request) {
    requireAdmin(request);
    StreamingOutput zip = out -> BackupPoint.write(node.get(), out);
    return Response.ok(zip, ZIP).build();
  }

  /** One file of a table. */
  @GET
  @Path("/file")
  @Produces(MediaType.APPLICATION_OCTET_STREAM)
  @Operation(
      operationId = "getBackupFile",
      summary = "One file of a table",
      description = "Made for './weir backup'; for administrators.")
  @APIResponse(
      responseCode = "200",
      description = "Its bytes",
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
          "'key' is missing or no key.",
          "Use one of tables.jsonl in the answer of /api/v1/backup.");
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
          "There is no file " + key + " any more.",
          "Ask /api/v1/backup for a new list.",
          removed);
    }
  }

  private static void requireAdmin(ContainerRequestContext request) {
    if (!(request.getProperty("weir.caller") instanceof Caller caller) || !caller.admin()) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "Backups are for administrators.",
          "Use the token that './weir token' prints.");
    }
  }
}
