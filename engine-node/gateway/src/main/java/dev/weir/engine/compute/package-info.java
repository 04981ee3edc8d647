/** The server of a compute node, which runs the queries and writes that gateways send. */
@NullMarked
package dev.weir.engine.compute;

import org.jspecify.annotations.NullMarked;
