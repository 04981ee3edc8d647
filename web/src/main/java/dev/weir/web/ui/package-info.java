/** Static files of the web UI. */
@NullMarked
package dev.weir.web.ui;

import org.jspecify.annotations.NullMarked;
