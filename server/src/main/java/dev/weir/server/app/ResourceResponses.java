package dev.weir.server.app;

import dev.weir.server.resources.ResourceStore;
import dev.weir.server.resources.StoredResource;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The JSON response types of the resources API. */
public final class ResourceResponses {
  private ResourceResponses() {}

  /**
   * The response to applying resources.
   *
   * @param items the applied resources, in the order of the request's documents
   */
  public record AppliedResources(List<AppliedResource> items) {}

  /**
   * The outcome of applying one resource.
   *
   * @param kind the kind as written in YAML
   * @param namespace the namespace; {@code default} if the document specifies none
   * @param name the name, unique within the kind and namespace
   * @param outcome whether the resource was created, changed or unchanged
   * @param warnings one warning for each field that this Weir version does not implement, and for
   *     each object that the change breaks
   */
  public record AppliedResource(
      String kind,
      String namespace,
      String name,
      ResourceStore.Outcome outcome,
      List<String> warnings) {}

  /**
   * @param items the resources, sorted by kind, namespace and name
   */
  public record ResourceList(List<ResourceSummary> items) {}

  /**
   * @param kind the kind as written in YAML
   * @param name the name, unique within the kind and namespace
   * @param phase the reconciliation phase
   * @param reason the reason of the Ready condition; empty before the first reconciliation
   * @param message the message of the Ready condition; empty before the first reconciliation
   */
  public record ResourceSummary(
      String kind,
      String namespace,
      String name,
      StoredResource.Phase phase,
      String reason,
      String message) {}

  /**
   * A complete resource. This record only describes the schema; the endpoint writes the stored
   * document directly.
   *
   * @param kind the kind as written in YAML
   * @param metadata the name, namespace, uid and generation
   * @param spec the spec as it was applied
   * @param status null before the first reconciliation
   * @param phase the reconciliation phase
   */
  public record WholeResource(
      String apiVersion,
      String kind,
      Map<String, Object> metadata,
      @Schema(description = "The spec for this kind; see docs/reference/resources.md")
          Map<String, Object> spec,
      @Nullable Map<String, Object> status,
      StoredResource.Phase phase) {}

  /**
   * The response to deleting a resource.
   *
   * @param message describes what happened to the resource and to the objects that were created
   *     from it
   */
  public record DeletedResource(String message) {}
}
