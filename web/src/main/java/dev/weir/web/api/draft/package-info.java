/** The JSON types of drafts, proposals and previews. */
@NullMarked
package dev.weir.web.api.draft;

import org.jspecify.annotations.NullMarked;
