/** Users, their invitations, and the directory of users and roles. */
@NullMarked
package dev.weir.web.user;

import org.jspecify.annotations.NullMarked;
