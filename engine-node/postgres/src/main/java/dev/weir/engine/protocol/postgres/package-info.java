/** The server of the PostgreSQL wire protocol: its listener, connections and sign-in. */
@NullMarked
package dev.weir.engine.protocol.postgres;

import org.jspecify.annotations.NullMarked;
