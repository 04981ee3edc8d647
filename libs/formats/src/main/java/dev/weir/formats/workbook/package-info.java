/** Reads the zip archive of a workbook: its XML parts, shared strings and cell styles. */
@NullMarked
package dev.weir.formats.workbook;

import org.jspecify.annotations.NullMarked;
