/** The SQL types, their mappings to Iceberg, Arrow and PostgreSQL, and the conversion of values. */
@NullMarked
package dev.weir.types;

import org.jspecify.annotations.NullMarked;
