package dev.weir.storage.s3;

/**
 * A multipart upload in progress.
 *
 * @param key the object being written
 * @param uploadId the server's ID for the upload
 * @param putId the ID stored in the object's metadata to recognize this write
 */
record S3Multipart(S3Key key, String uploadId, String putId) {}
