/** The current state of clusters, their nodes, queries and streams. */
@NullMarked
package dev.weir.web.compute;

import org.jspecify.annotations.NullMarked;
