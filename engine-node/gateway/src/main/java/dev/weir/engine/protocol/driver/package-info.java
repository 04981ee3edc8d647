/** The session logic that the protocols of SQL drivers share: Flight SQL and PostgreSQL. */
@NullMarked
package dev.weir.engine.protocol.driver;

import org.jspecify.annotations.NullMarked;
