/** Brings tables to a node before anybody asks for them. */
@NullMarked
package dev.weir.engine.cache.warm;

import org.jspecify.annotations.NullMarked;
