/** Resolution of a statement's names to pinned relations and the caller's access policies. */
@NullMarked
package dev.weir.engine.analyzer.resolve;

import org.jspecify.annotations.NullMarked;
