/**
 * Queries and writes on compute nodes: both the gateway's client side and the node's server side.
 */
@NullMarked
package dev.weir.engine.gateway.remote;

import org.jspecify.annotations.NullMarked;
