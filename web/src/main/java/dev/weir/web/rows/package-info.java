/** Serialization of query results for the browser. */
@NullMarked
package dev.weir.web.rows;

import org.jspecify.annotations.NullMarked;
