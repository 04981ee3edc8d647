/** Request and response types for console tabs and saved queries. */
@NullMarked
package dev.weir.web.api.console;

import org.jspecify.annotations.NullMarked;
