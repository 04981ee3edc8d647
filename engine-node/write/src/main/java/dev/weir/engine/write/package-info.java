/** The write path: sorted data files, primary key checks, commits, loads, deletes and updates. */
@NullMarked
package dev.weir.engine.write;

import org.jspecify.annotations.NullMarked;
