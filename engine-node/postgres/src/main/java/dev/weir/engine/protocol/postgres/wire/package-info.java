/** The messages of version 3.0 of the PostgreSQL protocol, and its error codes. */
@NullMarked
package dev.weir.engine.protocol.postgres.wire;

import org.jspecify.annotations.NullMarked;
