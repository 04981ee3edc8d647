/** Per-user state of the SQL console: saved queries and tabs. */
@NullMarked
package dev.weir.web.console;

import org.jspecify.annotations.NullMarked;
