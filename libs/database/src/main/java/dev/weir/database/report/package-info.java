/** Repositories for reports. */
@NullMarked
package dev.weir.database.report;

import org.jspecify.annotations.NullMarked;
