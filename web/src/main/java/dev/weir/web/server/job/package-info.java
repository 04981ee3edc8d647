/** HTTP endpoints for jobs and exports. */
@NullMarked
package dev.weir.web.server.job;

import org.jspecify.annotations.NullMarked;
