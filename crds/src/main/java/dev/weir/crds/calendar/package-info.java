/** The calendar of a warehouse or dashboard: time zone, first day of the week and fiscal year. */
@NullMarked
package dev.weir.crds.calendar;

import org.jspecify.annotations.NullMarked;
