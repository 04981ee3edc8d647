/** Compiles structured queries on tables and models to SQL. All consumers of charts share it. */
@NullMarked
package dev.weir.content.query;

import org.jspecify.annotations.NullMarked;
