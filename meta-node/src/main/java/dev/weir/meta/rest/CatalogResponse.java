package dev.weir.meta.rest;

import java.util.Map;
import org.apache.iceberg.rest.RESTResponse;
import org.jspecify.annotations.Nullable;

/**
 * An Iceberg REST response before it is serialized as JSON.
 *
 * @param status the HTTP status
 * @param body null if there is none
 * @param headers additional headers
 */
record CatalogResponse(int status, @Nullable RESTResponse body, Map<String, String> headers) {
  static final CatalogResponse NO_CONTENT = new CatalogResponse(204, null, Map.of());

  static CatalogResponse ok(RESTResponse body) {
    return new CatalogResponse(200, body, Map.of());
  }

  static CatalogResponse tagged(RESTResponse body, String etag) {
    return new CatalogResponse(200, body, Map.of("ETag", etag));
  }

  static CatalogResponse notModified(String etag) {
    return new CatalogResponse(304, null, Map.of("ETag", etag));
  }
}
