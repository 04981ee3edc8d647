/** The writes that refresh a dynamic table. */
@NullMarked
package dev.weir.engine.write.refresh;

import org.jspecify.annotations.NullMarked;
