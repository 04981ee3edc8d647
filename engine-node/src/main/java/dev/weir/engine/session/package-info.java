/** A query as every package of the engine knows it: its context and its SQL session. */
@NullMarked
package dev.weir.engine.session;

import org.jspecify.annotations.NullMarked;
