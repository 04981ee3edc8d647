/** Request and response types for the versions, ownership and trash of content. */
@NullMarked
package dev.weir.web.api.content;

import org.jspecify.annotations.NullMarked;
