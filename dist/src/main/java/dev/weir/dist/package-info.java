/** Weir itself in a cluster: its images, and its operator by Helm. */
@NullMarked
package dev.weir.dist;

import org.jspecify.annotations.NullMarked;
