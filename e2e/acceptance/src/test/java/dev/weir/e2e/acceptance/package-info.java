/**
 * Acceptance tests of the build's artifacts: the images on real pods, the release archive, and a
 * fresh clone.
 */
@NullMarked
package dev.weir.e2e.acceptance;

import org.jspecify.annotations.NullMarked;
