/** Builds container layers, images and image archives without Docker. */
@NullMarked
package dev.weir.e2e.cluster.image;

import org.jspecify.annotations.NullMarked;
