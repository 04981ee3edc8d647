/** Request and response types for dashboards and charts. */
@NullMarked
package dev.weir.web.api.dashboard;

import org.jspecify.annotations.NullMarked;
