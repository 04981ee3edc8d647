/** The web component's gRPC client for query gateways in other processes. */
@NullMarked
package dev.weir.web.remote;

import org.jspecify.annotations.NullMarked;
