/** HTTP endpoints for users, roles, sessions and tokens. */
@NullMarked
package dev.weir.web.server.access;

import org.jspecify.annotations.NullMarked;
