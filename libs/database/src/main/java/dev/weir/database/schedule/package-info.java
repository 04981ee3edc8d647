/** Repositories for schedules. */
@NullMarked
package dev.weir.database.schedule;

import org.jspecify.annotations.NullMarked;
