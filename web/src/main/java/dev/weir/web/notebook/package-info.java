/** Notebook storage, cell execution and comments. */
@NullMarked
package dev.weir.web.notebook;

import org.jspecify.annotations.NullMarked;
