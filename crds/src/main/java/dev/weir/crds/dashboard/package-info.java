/** The Dashboard custom resource. */
@NullMarked
package dev.weir.crds.dashboard;

import org.jspecify.annotations.NullMarked;
