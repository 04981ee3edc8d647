/** Strict parsing and canonical serialization of resources as YAML and JSON. */
@NullMarked
package dev.weir.crds.yaml;

import org.jspecify.annotations.NullMarked;
