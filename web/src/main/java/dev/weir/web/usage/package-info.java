/** Resource usage by user, object and day, its price, and the cost of content. */
@NullMarked
package dev.weir.web.usage;

import org.jspecify.annotations.NullMarked;
