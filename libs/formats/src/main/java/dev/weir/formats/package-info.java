/** Reads CSV, JSON and workbook files as typed rows, and detects their header and column types. */
@NullMarked
package dev.weir.formats;

import org.jspecify.annotations.NullMarked;
