/** Renders charts to SVG, PNG and PDF using the web UI's chart code. */
@NullMarked
package dev.weir.report.image;

import org.jspecify.annotations.NullMarked;
