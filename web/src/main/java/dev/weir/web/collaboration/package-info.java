/** Collaborative editing of notebooks across one or more web servers. */
@NullMarked
package dev.weir.web.collaboration;

import org.jspecify.annotations.NullMarked;
