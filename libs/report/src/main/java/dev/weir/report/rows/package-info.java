/** Runs the queries of a report and collects their results. */
@NullMarked
package dev.weir.report.rows;

import org.jspecify.annotations.NullMarked;
