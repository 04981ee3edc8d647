/** Request and response types for query history, audit and usage. */
@NullMarked
package dev.weir.web.api.activity;

import org.jspecify.annotations.NullMarked;
