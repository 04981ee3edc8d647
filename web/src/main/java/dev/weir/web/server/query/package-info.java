/** The REST API for SQL. */
@NullMarked
package dev.weir.web.server.query;

import org.jspecify.annotations.NullMarked;
