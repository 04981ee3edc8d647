/** User access to background jobs. */
@NullMarked
package dev.weir.web.job;

import org.jspecify.annotations.NullMarked;
