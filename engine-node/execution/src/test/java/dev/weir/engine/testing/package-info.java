/** Fixtures and fakes for the engine's tests. */
@NullMarked
package dev.weir.engine.testing;

import org.jspecify.annotations.NullMarked;
