/** Request and response types for jobs and exports. */
@NullMarked
package dev.weir.web.api.job;

import org.jspecify.annotations.NullMarked;
