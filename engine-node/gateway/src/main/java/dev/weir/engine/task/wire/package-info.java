/** The gRPC messages and channels between gateways and compute nodes. */
@NullMarked
package dev.weir.engine.task.wire;

import org.jspecify.annotations.NullMarked;
