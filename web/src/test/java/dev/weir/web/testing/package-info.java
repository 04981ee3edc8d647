/** Hand-written fakes of the components that the web component depends on. */
@NullMarked
package dev.weir.web.testing;

import org.jspecify.annotations.NullMarked;
