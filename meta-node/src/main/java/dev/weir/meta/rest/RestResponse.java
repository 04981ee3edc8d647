package dev.weir.meta.rest;

import java.util.List;
import java.util.Map;

/**
 * A response of the Iceberg REST catalog.
 *
 * @param status the HTTP status
 * @param headers the headers except the content type, which is JSON if there is a body
 * @param body empty if there is none
 * @param changes the changes that the request made, for the audit log
 */
public record RestResponse(
    int status, Map<String, String> headers, byte[] body, List<CatalogChange> changes) {}
