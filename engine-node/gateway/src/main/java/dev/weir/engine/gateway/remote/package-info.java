/** The gateway's client of compute nodes. */
@NullMarked
package dev.weir.engine.gateway.remote;

import org.jspecify.annotations.NullMarked;
