/** The commands that apply, compare, list and delete resources. */
@NullMarked
package dev.weir.cli.resource;

import org.jspecify.annotations.NullMarked;
