/** Notebook cells as sources of report charts. */
@NullMarked
package dev.weir.content.notebook;

import org.jspecify.annotations.NullMarked;
