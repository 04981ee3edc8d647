/** How files of text and workbooks are written, found out from their content. */
@NullMarked
package dev.weir.engine.load.reader;

import org.jspecify.annotations.NullMarked;
