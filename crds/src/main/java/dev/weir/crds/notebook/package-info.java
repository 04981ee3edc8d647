/** The Notebook custom resource. */
@NullMarked
package dev.weir.crds.notebook;

import org.jspecify.annotations.NullMarked;
