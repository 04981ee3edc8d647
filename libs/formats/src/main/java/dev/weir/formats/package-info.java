/**
 * Parsers for CSV, JSON and workbook files, with detection of their encoding, dialect, header and
 * column types.
 */
@NullMarked
package dev.weir.formats;

import org.jspecify.annotations.NullMarked;
