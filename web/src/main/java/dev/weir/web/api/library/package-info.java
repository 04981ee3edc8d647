/** The JSON types of certified marks and lists. */
@NullMarked
package dev.weir.web.api.library;

import org.jspecify.annotations.NullMarked;
