/** Model storage and validation, and the fields of query sources. */
@NullMarked
package dev.weir.web.model;

import org.jspecify.annotations.NullMarked;
