/** Completes the generated OpenAPI document. */
@NullMarked
package dev.weir.web.server.openapi;

import org.jspecify.annotations.NullMarked;
