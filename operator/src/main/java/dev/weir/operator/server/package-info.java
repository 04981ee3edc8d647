/**
 * The operator process: startup, shutdown, health and metrics. The only operator package that
 * depends on Quarkus.
 */
@NullMarked
package dev.weir.operator.server;

import org.jspecify.annotations.NullMarked;
