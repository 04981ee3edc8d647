/** Plans the statements that bring a table in line with its Table resource. */
@NullMarked
package dev.weir.apply.table;

import org.jspecify.annotations.NullMarked;
