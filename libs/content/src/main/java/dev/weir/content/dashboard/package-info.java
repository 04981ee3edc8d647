/** Stored dashboards and the queries of their charts under filters. */
@NullMarked
package dev.weir.content.dashboard;

import org.jspecify.annotations.NullMarked;
