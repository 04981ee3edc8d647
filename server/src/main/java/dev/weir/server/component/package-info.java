/**
 * One assembly for each component, and the transports of a pod. Standalone mode and pods start the
 * same assemblies and differ only in the transports and adapters that they pass in.
 */
@NullMarked
package dev.weir.server.component;

import org.jspecify.annotations.NullMarked;
