/**
 * Reads, caches and stores dashboards, notebooks and reports. Shared by the web and worker
 * components.
 */
@NullMarked
package dev.weir.content;

import org.jspecify.annotations.NullMarked;
