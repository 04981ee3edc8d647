/** The configuration of a server process, the same in standalone mode and in a pod. */
@NullMarked
package dev.weir.config;

import org.jspecify.annotations.NullMarked;
