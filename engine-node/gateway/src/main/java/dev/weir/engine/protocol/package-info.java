/** The protocols that clients and other components use to reach the engine; one subpackage each. */
@NullMarked
package dev.weir.engine.protocol;

import org.jspecify.annotations.NullMarked;
