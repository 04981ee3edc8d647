/** Connections to external databases, with stored credentials. */
@NullMarked
package dev.weir.web.connection;

import org.jspecify.annotations.NullMarked;
