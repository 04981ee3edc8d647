/**
 * The data directory of standalone mode: its layout, lock, format version, admin token and process
 * record.
 */
@NullMarked
package dev.weir.datadir;

import org.jspecify.annotations.NullMarked;
