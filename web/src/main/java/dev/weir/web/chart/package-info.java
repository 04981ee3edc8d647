/** Validation of the queries of charts, cells and reports. */
@NullMarked
package dev.weir.web.chart;

import org.jspecify.annotations.NullMarked;
