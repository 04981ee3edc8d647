/** Renders the thumbnails of dashboards into the shared cache. */
@NullMarked
package dev.weir.report.thumbnail;

import org.jspecify.annotations.NullMarked;
