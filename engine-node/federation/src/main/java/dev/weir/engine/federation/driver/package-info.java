/** Restricts the hosts and messages of the JDBC drivers for PostgreSQL and Trino. */
@NullMarked
package dev.weir.engine.federation.driver;

import org.jspecify.annotations.NullMarked;
