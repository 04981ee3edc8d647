/** Repositories for sessions, invitations and guest tokens. */
@NullMarked
package dev.weir.database.session;

import org.jspecify.annotations.NullMarked;
