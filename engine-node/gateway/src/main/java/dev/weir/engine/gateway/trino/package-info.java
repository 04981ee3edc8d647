/** Runs, describes and explains a gateway's queries on Trino clusters. */
@NullMarked
package dev.weir.engine.gateway.trino;

import org.jspecify.annotations.NullMarked;
