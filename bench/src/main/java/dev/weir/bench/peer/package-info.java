/** The engines that Weir is compared with. */
@NullMarked
package dev.weir.bench.peer;

import org.jspecify.annotations.NullMarked;
