/** The time of compute pods, its allocation to the work that they did, and budgets. */
@NullMarked
package dev.weir.contracts.bill;

import org.jspecify.annotations.NullMarked;
