/** Authorizes the access of users and guests to the stored rows, errors and images of queries. */
@NullMarked
package dev.weir.access;

import org.jspecify.annotations.NullMarked;
