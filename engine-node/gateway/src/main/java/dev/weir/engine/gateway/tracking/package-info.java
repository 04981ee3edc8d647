/**
 * The state, statistics, limits and waits of a query, from its submission until its result expires.
 */
@NullMarked
package dev.weir.engine.gateway.tracking;

import org.jspecify.annotations.NullMarked;
