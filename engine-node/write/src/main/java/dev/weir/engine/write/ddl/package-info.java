/** Changes of a table's definition that also read or write its rows. */
@NullMarked
package dev.weir.engine.write.ddl;

import org.jspecify.annotations.NullMarked;
