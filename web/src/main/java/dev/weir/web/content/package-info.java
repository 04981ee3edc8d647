/** Naming, versioning, access control and caching shared by dashboards and notebooks. */
@NullMarked
package dev.weir.web.content;

import org.jspecify.annotations.NullMarked;
