/** Keeps the membership of the meta group in line with the desired pods. */
@NullMarked
package dev.weir.operator.membership;

import org.jspecify.annotations.NullMarked;
