/** The enumeration of all resource kinds. */
@NullMarked
package dev.weir.crds.kind;

import org.jspecify.annotations.NullMarked;
