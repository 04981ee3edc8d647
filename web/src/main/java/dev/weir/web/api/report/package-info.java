/** Request and response types for reports. */
@NullMarked
package dev.weir.web.api.report;

import org.jspecify.annotations.NullMarked;
