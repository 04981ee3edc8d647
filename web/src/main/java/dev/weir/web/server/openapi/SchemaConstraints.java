package dev.weir.web.server.openapi;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.crds.role.Privilege;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.eclipse.microprofile.openapi.models.media.Schema.SchemaType;
import org.jspecify.annotations.Nullable;

/**
 * Adds enumerations and scalar type constraints to the OpenAPI document that the Java types cannot
 * express.
 */
final class SchemaConstraints {
  private static final List<SchemaType> SCALAR =
      List.of(SchemaType.STRING, SchemaType.NUMBER, SchemaType.BOOLEAN, SchemaType.NULL);

  private SchemaConstraints() {}

  /**
   * Adds the constraints to the given schemas. Missing schemas are skipped, because a build that
   * contains only one Weir component lacks some of them.
   */
  static void addTo(Map<String, Schema> schemas) {
    Schema code = find(schemas, "Detail", "code");
    if (code != null) {
      setEnumeration(code, ErrorCode.values());
    }
    Schema privileges = find(schemas, "GrantEntry", "privileges");
    if (privileges != null) {
      setEnumeration(privileges.getItems(), Privilege.values());
    }
    for (Schema list :
        Arrays.asList(
            find(schemas, "SubmitQuery", "parameters"),
            find(schemas, "ExportRequest", "parameters"),
            find(schemas, "FilterValue", "values"))) {
      if (list != null) {
        list.setItems(OASFactory.createSchema().type(SCALAR));
      }
    }
    for (Schema bound :
        Arrays.asList(find(schemas, "FilterValue", "min"), find(schemas, "FilterValue", "max"))) {
      if (bound != null) {
        bound.setType(SCALAR);
      }
    }
  }

  private static @Nullable Schema find(
      Map<String, Schema> schemas, String schema, String property) {
    Schema found = schemas.get(schema);
    return found == null ? null : found.getProperties().get(property);
  }

  private static void setEnumeration(Schema schema, Enum<?>[] values) {
    schema.setEnumeration(Arrays.stream(values).<Object>map(Enum::name).toList());
  }
}
