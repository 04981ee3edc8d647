/** Request and response types for notebooks. */
@NullMarked
package dev.weir.web.api.notebook;

import org.jspecify.annotations.NullMarked;
