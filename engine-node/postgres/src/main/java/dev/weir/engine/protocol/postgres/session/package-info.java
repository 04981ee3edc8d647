/** The state of a PostgreSQL client's session, and the execution of its statements. */
@NullMarked
package dev.weir.engine.protocol.postgres.session;

import org.jspecify.annotations.NullMarked;
