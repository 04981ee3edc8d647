/** Request and response types for sharing and guest links. */
@NullMarked
package dev.weir.web.api.sharing;

import org.jspecify.annotations.NullMarked;
