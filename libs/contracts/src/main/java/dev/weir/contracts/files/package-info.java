/** Expands the directories and globs of a load to files, for the CLI and the engine. */
@NullMarked
package dev.weir.contracts.files;

import org.jspecify.annotations.NullMarked;
