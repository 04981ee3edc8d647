/** Pictures and documents of charts, drawn as the web app draws them. */
@NullMarked
package dev.weir.report.image;

import org.jspecify.annotations.NullMarked;
