/**
 * Loads stored dashboards and builds the queries of their charts with the selected filter values
 * applied.
 */
@NullMarked
package dev.weir.content.dashboard;

import org.jspecify.annotations.NullMarked;
