/** Background queries and exports, which continue after the client disconnects. */
@NullMarked
package dev.weir.web.background;

import org.jspecify.annotations.NullMarked;
