/**
 * The classes that construct and start each Weir component, and the network clients of a pod.
 * Standalone mode and pods use the same classes and differ only in the dependencies that they pass
 * in.
 */
@NullMarked
package dev.weir.server.component;

import org.jspecify.annotations.NullMarked;
