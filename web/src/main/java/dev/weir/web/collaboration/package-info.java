/** Notebooks that several people write at once, on one or several web servers. */
@NullMarked
package dev.weir.web.collaboration;

import org.jspecify.annotations.NullMarked;
