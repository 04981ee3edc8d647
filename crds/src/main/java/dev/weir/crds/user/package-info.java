/** The ServiceUser custom resource. */
@NullMarked
package dev.weir.crds.user;

import org.jspecify.annotations.NullMarked;
