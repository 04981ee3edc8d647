/** The fields that describe an object store and its credentials. */
@NullMarked
package dev.weir.crds.warehouse.storage;

import org.jspecify.annotations.NullMarked;
