/** Connects reports to the dashboards and notebooks that they show. */
@NullMarked
package dev.weir.content.report;

import org.jspecify.annotations.NullMarked;
