/** Storage, validation and previews of reports. */
@NullMarked
package dev.weir.web.report;

import org.jspecify.annotations.NullMarked;
