/** Hashes for names, fingerprints and stored secrets. */
@NullMarked
package dev.weir.contracts.hash;

import org.jspecify.annotations.NullMarked;
