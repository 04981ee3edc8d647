/** Table definitions, options and catalog calls. */
@NullMarked
package dev.weir.engine.write.table;

import org.jspecify.annotations.NullMarked;
