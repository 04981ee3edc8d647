/** Dashboard storage, validation and chart queries. */
@NullMarked
package dev.weir.web.dashboard;

import org.jspecify.annotations.NullMarked;
