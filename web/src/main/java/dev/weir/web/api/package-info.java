/**
 * JSON request and response types of the web REST API. The OpenAPI document, and from it the
 * browser's client, is generated from these records. A component is required unless it is nullable.
 */
@NullMarked
package dev.weir.web.api;

import org.jspecify.annotations.NullMarked;
