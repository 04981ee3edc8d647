/** The replicated state: its keys, transactions and RocksDB storage. */
@NullMarked
package dev.weir.meta.state;

import org.jspecify.annotations.NullMarked;
