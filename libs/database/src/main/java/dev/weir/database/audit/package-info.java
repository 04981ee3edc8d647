/** Repositories for the audit log. */
@NullMarked
package dev.weir.database.audit;

import org.jspecify.annotations.NullMarked;
