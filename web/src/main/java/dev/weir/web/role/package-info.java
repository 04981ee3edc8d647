/** Role management. */
@NullMarked
package dev.weir.web.role;

import org.jspecify.annotations.NullMarked;
