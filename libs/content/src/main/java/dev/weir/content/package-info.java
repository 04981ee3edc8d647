/** Reads, caches and stores dashboards, notebooks and reports, for web and worker. */
@NullMarked
package dev.weir.content;

import org.jspecify.annotations.NullMarked;
