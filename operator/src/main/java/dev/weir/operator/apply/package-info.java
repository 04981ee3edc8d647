/** Applies desired objects to the API server, without writing when they are already up to date. */
@NullMarked
package dev.weir.operator.apply;

import org.jspecify.annotations.NullMarked;
