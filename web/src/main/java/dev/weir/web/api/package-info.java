/**
 * JSON request and response types of the web REST API. The OpenAPI document is generated from these
 * records, and the browser's client is generated from that document. A record component is a
 * required JSON field unless it is nullable.
 */
@NullMarked
package dev.weir.web.api;

import org.jspecify.annotations.NullMarked;
