/** The Arrow Flight SQL server, for JDBC, ADBC and other Flight SQL clients. */
@NullMarked
package dev.weir.engine.protocol.flight;

import org.jspecify.annotations.NullMarked;
