/** External databases, whose tables are queried through JDBC. */
@NullMarked
package dev.weir.engine.federation;

import org.jspecify.annotations.NullMarked;
