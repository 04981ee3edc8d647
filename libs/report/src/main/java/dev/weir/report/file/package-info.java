/** Writes complete query results as CSV, Excel and Parquet files: exports, reports, downloads. */
@NullMarked
package dev.weir.report.file;

import org.jspecify.annotations.NullMarked;
