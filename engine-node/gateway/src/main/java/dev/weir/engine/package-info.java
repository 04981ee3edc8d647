/** The engine node, in its gateway and compute roles. */
@NullMarked
package dev.weir.engine;

import org.jspecify.annotations.NullMarked;
