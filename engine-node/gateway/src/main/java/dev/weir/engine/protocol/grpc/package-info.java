/** The gateway's internal gRPC API for components in other processes. */
@NullMarked
package dev.weir.engine.protocol.grpc;

import org.jspecify.annotations.NullMarked;
