/** Request and response types for the home page. */
@NullMarked
package dev.weir.web.api.home;

import org.jspecify.annotations.NullMarked;
