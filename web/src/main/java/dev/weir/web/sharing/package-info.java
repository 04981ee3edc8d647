/** Sharing of content and saved queries with users and roles. */
@NullMarked
package dev.weir.web.sharing;

import org.jspecify.annotations.NullMarked;
