/** Validation of chart queries and the columns that charts reference. */
@NullMarked
package dev.weir.web.chart;

import org.jspecify.annotations.NullMarked;
