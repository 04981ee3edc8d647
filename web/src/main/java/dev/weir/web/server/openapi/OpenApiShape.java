package dev.weir.web.server.openapi;

import dev.weir.contracts.upload.FileOption;
import dev.weir.web.server.access.OidcEndpoint;
import io.quarkus.smallrye.openapi.OpenApiFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.OASFilter;
import org.eclipse.microprofile.openapi.models.Components;
import org.eclipse.microprofile.openapi.models.OpenAPI;
import org.eclipse.microprofile.openapi.models.Operation;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.eclipse.microprofile.openapi.models.parameters.Parameter;
import org.eclipse.microprofile.openapi.models.security.SecurityScheme;
import org.jboss.jandex.ClassInfo;
import org.jboss.jandex.DotName;
import org.jboss.jandex.IndexView;
import org.jboss.jandex.RecordComponentInfo;

/**
 * Completes the generated OpenAPI document. Record components are required unless nullable, so that
 * the generated client has no spurious optional fields. Every operation may fail with {@code
 * ErrorBody}, and all except sign-in require a token. Iceberg REST is excluded because it has its
 * own specification.
 */
@OpenApiFilter(stages = OpenApiFilter.RunStage.BUILD)
public class OpenApiShape implements OASFilter {
  private static final DotName NULLABLE = DotName.createSimple("org.jspecify.annotations.Nullable");
  private static final String SCHEME = "token";
  private static final String API = "/api/v1/";

  /**
   * IDs of the operations that accept a file. The file format options are added to their
   * parameters.
   */
  private static final Set<String> FILES = Set.of("uploadFile", "previewFile");

  private static final Set<String> SIGN_IN =
      Set.of("signIn", "previewInvitation", "acceptInvitation");

  private final IndexView index;

  /** Creates the filter from the Jandex index, which contains the API and contract records. */
  public OpenApiShape(IndexView index) {
    this.index = index;
  }

  @Override
  public void filterOpenAPI(OpenAPI document) {
    document.setInfo(
        OASFactory.createInfo()
            .title("Weir REST API")
            .version("v1")
            .description(
                "Queries, uploads, dashboards, notebooks, reports, the catalog, roles, "
                    + "tokens and resources. GET /api/v1/openapi returns this document."));
    removeForeignPaths(document);
    if (document.getComponents() == null || document.getComponents().getSchemas() == null) {
      return;
    }
    Map<String, Schema> schemas = document.getComponents().getSchemas();
    for (ClassInfo type : index.getKnownClasses()) {
      Schema schema = schemas.get(type.simpleName());
      if (schema != null && isOf(schema, type)) {
        applyNullness(type, schema);
      }
    }
    removeInternal(document.getComponents());
    SchemaConstraints.addTo(schemas);
    ResourceSchemas.addTo(document.getComponents());
    document
        .getComponents()
        .addSecurityScheme(
            SCHEME,
            OASFactory.createSecurityScheme()
                .type(SecurityScheme.Type.HTTP)
                .scheme("bearer")
                .description(
                    "An API token, an access token of the identity provider, or the session"
                        + " cookie set at sign-in."));
  }

  /** Removes the fields that {@code StrictJson} omits from responses. */
  private static void removeInternal(Components components) {
    Schema status = components.getSchemas().get("QueryStatus");
    if (status != null) {
      status.removeProperty("access");
      status.removeProperty("filterFindings");
      status.removeRequired("filterFindings");
    }
    Schema description = components.getSchemas().get("StatementDescription");
    if (description != null) {
      description.removeProperty("effect");
      description.removeRequired("effect");
      description.removeProperty("resultKey");
      description.removeRequired("resultKey");
      description.removeProperty("tableRoles");
      description.removeRequired("tableRoles");
      description.removeProperty("warnings");
      description.removeRequired("warnings");
    }
    List.of(
            "StatementEffect",
            "OutputAccess",
            "Source",
            "Start",
            "Version",
            "Producer",
            "Snapshots",
            "FilterFinding",
            "Topic",
            "TableRoles")
        .forEach(components::removeSchema);
  }

  private static void removeForeignPaths(OpenAPI document) {
    if (document.getPaths() != null && document.getPaths().getPathItems() != null) {
      List.copyOf(document.getPaths().getPathItems().keySet()).stream()
          .filter(path -> !path.startsWith(API))
          .forEach(document.getPaths()::removePathItem);
    }
  }

  /**
   * Returns whether the schema was generated from the given record. The schema's properties are
   * compared with the record's components, because records in different modules can have the same
   * name.
   */
  private static boolean isOf(Schema schema, ClassInfo type) {
    return type.isRecord()
        && type.name().toString().startsWith("dev.weir.")
        && schema.getProperties() != null
        && type.recordComponents().stream()
            .map(RecordComponentInfo::name)
            .collect(Collectors.toSet())
            .equals(schema.getProperties().keySet());
  }

  @Override
  public Operation filterOperation(Operation operation) {
    removeEmptyFailures(operation);
    if (operation.getResponses() != null && operation.getResponses().getDefaultValue() == null) {
      operation
          .getResponses()
          .setDefaultValue(
              OASFactory.createAPIResponse()
                  .description("An error, with its code and a hint")
                  .content(
                      OASFactory.createContent()
                          .addMediaType(
                              "application/json",
                              OASFactory.createMediaType()
                                  .schema(
                                      OASFactory.createSchema()
                                          .ref("#/components/schemas/ErrorBody")))));
    }
    String id = operation.getOperationId();
    if (id != null && FILES.contains(id)) {
      addFileOptions(operation);
    }
    boolean singleSignOn =
        operation.getTags() != null && operation.getTags().contains(OidcEndpoint.TAG);
    if ((id == null || !SIGN_IN.contains(id)) && !singleSignOn) {
      operation.addSecurityRequirement(
          OASFactory.createSecurityRequirement().addScheme(SCHEME, List.of()));
    }
    return operation;
  }

  private static void addFileOptions(Operation operation) {
    Map<String, Parameter> named =
        operation.getParameters().stream()
            .collect(Collectors.toMap(Parameter::getName, parameter -> parameter));
    for (FileOption option : FileOption.values()) {
      String name = option.name(FileOption.Tool.REST);
      String description = option.description() + " Values: " + option.accepts() + ".";
      if (named.containsKey(name)) {
        named.get(name).setDescription(description);
        continue;
      }
      operation.addParameter(
          OASFactory.createParameter()
              .name(name)
              .in(Parameter.In.QUERY)
              .description(description)
              .schema(OASFactory.createSchema().addType(Schema.SchemaType.STRING)));
    }
  }

  /**
   * Removes the empty 4xx responses generated for every request body, which would hide the default
   * error response.
   */
  private static void removeEmptyFailures(Operation operation) {
    if (operation.getResponses() != null && operation.getResponses().getAPIResponses() != null) {
      List.copyOf(operation.getResponses().getAPIResponses().entrySet()).stream()
          .filter(response -> response.getKey().startsWith("4"))
          .filter(response -> response.getValue().getContent() == null)
          .forEach(response -> operation.getResponses().removeAPIResponse(response.getKey()));
    }
  }

  private static void applyNullness(ClassInfo type, Schema schema) {
    List<String> required = new ArrayList<>();
    for (RecordComponentInfo component : type.recordComponentsInDeclarationOrder()) {
      Schema property = schema.getProperties().get(component.name());
      if (property == null) {
        continue;
      }
      if (component.type().hasAnnotation(NULLABLE)) {
        schema.addProperty(component.name(), orNull(property));
      } else {
        required.add(component.name());
      }
    }
    schema.setRequired(required.isEmpty() ? null : required);
  }

  private static Schema orNull(Schema property) {
    if (property.getRef() != null || property.getEnumeration() != null) {
      return OASFactory.createSchema()
          .addAnyOf(
              property.getRef() == null
                  ? property
                  : OASFactory.createSchema().ref(property.getRef()))
          .addAnyOf(OASFactory.createSchema().addType(Schema.SchemaType.NULL));
    }
    if (property.getType() != null && !property.getType().contains(Schema.SchemaType.NULL)) {
      property.addType(Schema.SchemaType.NULL);
    }
    return property;
  }
}
