/** The PostgreSQL types of Weir's values, and their text and binary formats. */
@NullMarked
package dev.weir.engine.protocol.postgres.type;

import org.jspecify.annotations.NullMarked;
