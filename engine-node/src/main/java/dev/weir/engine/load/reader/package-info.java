/**
 * Parsers for CSV, JSON and workbook files, with detection of their encoding, dialect, header and
 * column types.
 */
@NullMarked
package dev.weir.engine.load.reader;

import org.jspecify.annotations.NullMarked;
