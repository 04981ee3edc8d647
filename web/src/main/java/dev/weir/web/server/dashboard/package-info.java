/** HTTP endpoints for dashboards and charts. */
@NullMarked
package dev.weir.web.server.dashboard;

import org.jspecify.annotations.NullMarked;
