/** Predicts which content a change to a table, view or model breaks. */
@NullMarked
package dev.weir.content.dependency;

import org.jspecify.annotations.NullMarked;
