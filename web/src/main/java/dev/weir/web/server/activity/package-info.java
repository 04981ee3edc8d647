/** HTTP endpoints for query history, audit and usage. */
@NullMarked
package dev.weir.web.server.activity;

import org.jspecify.annotations.NullMarked;
