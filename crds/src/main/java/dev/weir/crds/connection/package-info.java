/** The Connection custom resource. */
@NullMarked
package dev.weir.crds.connection;

import org.jspecify.annotations.NullMarked;
