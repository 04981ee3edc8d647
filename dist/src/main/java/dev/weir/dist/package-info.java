/** Builds Weir's images and standalone archive, and installs the operator with Helm. */
@NullMarked
package dev.weir.dist;

import org.jspecify.annotations.NullMarked;
