/** What a report shows, as rows. */
@NullMarked
package dev.weir.report.rows;

import org.jspecify.annotations.NullMarked;
