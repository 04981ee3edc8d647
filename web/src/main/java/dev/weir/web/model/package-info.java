/** Models, and structured queries that belong to no dashboard. */
@NullMarked
package dev.weir.web.model;

import org.jspecify.annotations.NullMarked;
