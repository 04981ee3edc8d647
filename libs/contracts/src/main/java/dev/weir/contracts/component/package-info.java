/**
 * Authentication, TLS, keepalive and shutdown signaling between components in different processes.
 */
@NullMarked
package dev.weir.contracts.component;

import org.jspecify.annotations.NullMarked;
