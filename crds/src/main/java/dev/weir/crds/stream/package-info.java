/** The Stream custom resource. */
@NullMarked
package dev.weir.crds.stream;

import org.jspecify.annotations.NullMarked;
