/** Types shared by all engine packages: a query's context and its SQL session. */
@NullMarked
package dev.weir.engine.session;

import org.jspecify.annotations.NullMarked;
