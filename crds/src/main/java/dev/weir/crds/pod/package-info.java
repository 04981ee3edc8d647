/** Pod settings shared by all components. */
@NullMarked
package dev.weir.crds.pod;

import org.jspecify.annotations.NullMarked;
