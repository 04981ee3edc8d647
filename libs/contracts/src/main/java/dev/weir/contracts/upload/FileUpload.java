package dev.weir.contracts.upload;

import dev.weir.contracts.caller.Caller;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A file that is uploaded to be loaded into a table.
 *
 * @param caller the uploading user
 * @param table {@code namespace.table}
 * @param format the COPY format; null to infer it from {@code fileName}
 * @param fileName the file name that the client sent
 * @param bytes the declared size, used to reject an upload early; -1 if unknown
 * @param options COPY options as query parameters, such as {@code onError=report}; the last value
 *     of each option wins
 */
public record FileUpload(
    Caller caller,
    String table,
    @Nullable String format,
    String fileName,
    long bytes,
    Map<String, List<String>> options) {}
