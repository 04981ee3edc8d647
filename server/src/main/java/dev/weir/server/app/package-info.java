/**
 * The server process: component wiring, and the standalone replacement for the Kubernetes API
 * server.
 */
@NullMarked
package dev.weir.server.app;

import org.jspecify.annotations.NullMarked;
