/** Applies the permissions of the viewer to stored query results and errors. */
@NullMarked
package dev.weir.web.output;

import org.jspecify.annotations.NullMarked;
