/** The home page and favorites. */
@NullMarked
package dev.weir.web.home;

import org.jspecify.annotations.NullMarked;
