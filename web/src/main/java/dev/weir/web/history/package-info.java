/** Adds the stored query history to the queries that gateways hold in memory. */
@NullMarked
package dev.weir.web.history;

import org.jspecify.annotations.NullMarked;
