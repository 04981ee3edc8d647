/** Search across dashboards, notebooks, charts, cells, tables, columns and users. */
@NullMarked
package dev.weir.web.search;

import org.jspecify.annotations.NullMarked;
