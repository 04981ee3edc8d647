/** Certified marks and lists, which refer to content and tables by ID. */
@NullMarked
package dev.weir.web.library;

import org.jspecify.annotations.NullMarked;
