/** WebSocket connections: origin checks, connection limits and the message protocol. */
@NullMarked
package dev.weir.web.live;

import org.jspecify.annotations.NullMarked;
