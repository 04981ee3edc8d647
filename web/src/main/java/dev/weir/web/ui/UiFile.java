package dev.weir.web.ui;

import org.jspecify.annotations.Nullable;

/**
 * A static file of the web UI, ready to serve.
 *
 * @param bytes the content, possibly compressed
 * @param contentType the media type, with a charset for text
 * @param encoding {@code br}, {@code gzip}, or null if uncompressed
 * @param entityTag the quoted ETag of these exact bytes
 * @param immutable whether the name contains a content hash, so that browsers may cache the file
 *     indefinitely
 * @param page whether this is the index page served for all client-side routes
 */
public record UiFile(
    byte[] bytes,
    String contentType,
    @Nullable String encoding,
    String entityTag,
    boolean immutable,
    boolean page) {}
