package dev.weir.web.server.http;

import dev.weir.report.document.Document;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** Builds the HTTP response that downloads a document. */
public final class DocumentResponse {
  private DocumentResponse() {}

  /**
   * Builds the download response. Content-Disposition carries the file name in ASCII, and also in
   * UTF-8 if the ASCII form loses characters (RFC 6266).
   */
  public static Response of(Document document) {
    String ascii = document.name().replaceAll("[^\\w.-]", "_");
    String unicode =
        ascii.equals(document.name())
            ? ""
            : "; filename*=UTF-8''" + URLEncoder.encode(document.name(), StandardCharsets.UTF_8);
    return Response.ok(document.bytes(), document.type())
        .header(HttpHeaders.CONTENT_DISPOSITION, "attachment; filename=\"" + ascii + "\"" + unicode)
        .header(HttpHeaders.CACHE_CONTROL, "no-store")
        .build();
  }
}
