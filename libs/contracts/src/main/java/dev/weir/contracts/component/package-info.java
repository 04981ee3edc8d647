/** How parts in different processes prove who they are and say that they are about to stop. */
@NullMarked
package dev.weir.contracts.component;

import org.jspecify.annotations.NullMarked;
