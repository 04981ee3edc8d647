/** Request and response types for users, roles, sessions and tokens. */
@NullMarked
package dev.weir.web.api.access;

import org.jspecify.annotations.NullMarked;
