/** Validates and applies changes to the persistent volumes of pods. */
@NullMarked
package dev.weir.operator.disk;

import org.jspecify.annotations.NullMarked;
