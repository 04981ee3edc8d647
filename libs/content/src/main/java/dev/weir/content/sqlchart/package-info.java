/** Derives the meaning of a chart's marks from its hand-written SQL, where that is certain. */
@NullMarked
package dev.weir.content.sqlchart;

import org.jspecify.annotations.NullMarked;
