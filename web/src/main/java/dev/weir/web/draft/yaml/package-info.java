/** Edits a resource in its YAML source, preserving comments and layout. */
@NullMarked
package dev.weir.web.draft.yaml;

import org.jspecify.annotations.NullMarked;
