/** The filters that a request places on tables, and how they applied to its query. */
@NullMarked
package dev.weir.contracts.filter;

import org.jspecify.annotations.NullMarked;
