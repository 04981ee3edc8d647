package dev.weir.web.server.notebook;

import dev.weir.web.ContentServices;
import dev.weir.web.api.notebook.CommentRequest;
import dev.weir.web.api.notebook.CommentResponse;
import dev.weir.web.api.notebook.PersonResponse;
import dev.weir.web.api.notebook.ResolveRequest;
import dev.weir.web.notebook.NotebookCommentService;
import dev.weir.web.server.http.Callers;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** REST endpoint for comments on notebook cells. */
@Path("/api/v1/notebooks/{slug}")
@Produces(MediaType.APPLICATION_JSON)
@Singleton
@RunOnVirtualThread
@Tag(name = "Notebooks")
public class NotebookCommentEndpoint {
  private final NotebookCommentService comments;

  public NotebookCommentEndpoint(ContentServices content) {
    this.comments = content.notebooks().comments();
  }

  /** Lists all comments of a notebook. */
  @GET
  @Path("/comments")
  @Operation(
      operationId = "listNotebookComments",
      summary = "Lists the comments on the notebook's cells, oldest first")
  public List<CommentResponse> list(
      @Context ContainerRequestContext request, @PathParam("slug") String slug) {
    return comments.list(Callers.of(request), slug);
  }

  /** Adds a comment or a reply. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Path("/comments")
  @Operation(
      operationId = "addNotebookComment",
      summary = "Comments on a cell, or replies to a thread and reopens it",
      description = "Any user who may view the notebook may comment. '@ana' mentions the user ana.")
  public CommentResponse add(
      @Context ContainerRequestContext request,
      @PathParam("slug") String slug,
      @RequestBody(required = true) CommentRequest comment) {
    return comments.add(Callers.of(request), slug, comment);
  }

  /** Resolves or reopens a thread. */
  @PUT
  @Consumes(MediaType.APPLICATION_JSON)
  @Path("/comments/{id}/resolved")
  @Operation(
      operationId = "resolveNotebookComment",
      summary = "Resolves or reopens the thread that starts with this comment")
  public void resolve(
      @Context ContainerRequestContext request,
      @PathParam("slug") String slug,
      @PathParam("id") String id,
      @RequestBody(required = true) ResolveRequest resolve) {
    comments.resolve(Callers.of(request), slug, id, resolve.resolved());
  }

  /** Deletes a comment. */
  @DELETE
  @Path("/comments/{id}")
  @Operation(
      operationId = "deleteNotebookComment",
      summary = "Deletes a comment; deleting a thread's first comment deletes the whole thread")
  public void delete(
      @Context ContainerRequestContext request,
      @PathParam("slug") String slug,
      @PathParam("id") String id) {
    comments.delete(Callers.of(request), slug, id);
  }

  /** Lists the users who can be mentioned. */
  @GET
  @Path("/people")
  @Operation(
      operationId = "findNotebookPeople",
      summary = "Finds users who may view the notebook and can be mentioned, by part of their name")
  public List<PersonResponse> people(
      @Context ContainerRequestContext request,
      @PathParam("slug") String slug,
      @QueryParam("q") @DefaultValue("") String text) {
    return comments.findPeople(Callers.of(request), slug, text);
  }
}
