/** Tests of what the build has made: the images on real pods, the archive, and a fresh clone. */
@NullMarked
package dev.weir.e2e.acceptance;

import org.jspecify.annotations.NullMarked;
