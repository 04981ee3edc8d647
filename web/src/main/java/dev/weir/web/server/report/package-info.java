/** HTTP endpoints for reports. */
@NullMarked
package dev.weir.web.server.report;

import org.jspecify.annotations.NullMarked;
