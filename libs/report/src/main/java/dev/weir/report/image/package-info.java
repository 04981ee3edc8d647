/** Runs the web UI's code on the server, and renders charts with it to SVG, PNG and PDF. */
@NullMarked
package dev.weir.report.image;

import org.jspecify.annotations.NullMarked;
