/** Connections, drivers and statement execution for each supported database. */
@NullMarked
package dev.weir.database.jdbc;

import org.jspecify.annotations.NullMarked;
