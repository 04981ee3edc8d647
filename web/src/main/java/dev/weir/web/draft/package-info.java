/** Drafts of managed content, and their proposal as a Git branch or a patch. */
@NullMarked
package dev.weir.web.draft;

import org.jspecify.annotations.NullMarked;
