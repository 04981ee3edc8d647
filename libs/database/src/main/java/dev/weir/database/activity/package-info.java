/** Query history, usage and the audit log, written in batches off the request path. */
@NullMarked
package dev.weir.database.activity;

import org.jspecify.annotations.NullMarked;
