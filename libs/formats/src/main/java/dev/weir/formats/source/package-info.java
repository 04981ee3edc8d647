/** Opens and decodes input files, splits delimited text into rows, and reports read failures. */
@NullMarked
package dev.weir.formats.source;

import org.jspecify.annotations.NullMarked;
