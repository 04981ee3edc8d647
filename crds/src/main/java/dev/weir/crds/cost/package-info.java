/** The cost of content, which its status reports. */
@NullMarked
package dev.weir.crds.cost;

import org.jspecify.annotations.NullMarked;
