/** The object store backed by an S3-compatible bucket. Contains the project's only S3 client. */
@NullMarked
package dev.weir.storage.s3;

import org.jspecify.annotations.NullMarked;
