package dev.weir.storage.s3;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.storage.StoreCredentials.AccessKey;
import java.net.URI;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SigV4SignerTest {
  /** The expected signature was computed with botocore's SigV4Auth. */
  @Test
  void shouldSignLikeBotocore() {
    AccessKey key = new AccessKey("id", "secret", "session");
    URI uri =
        URI.create(
            "https://catalog.example.com:443/iceberg/v1/arn%3Aaws%2Fb/namespaces/a%1Fb%20c/tables?pageToken=x%2By%3D&snapshots=refs");

    Map<String, String> headers =
        new SigV4Signer("s3tables", "eu-west-1")
            .signHeaders(uri, key, Instant.parse("2026-01-02T03:04:05Z"));

    assertThat(headers.get("Authorization"))
        .isEqualTo(
            "AWS4-HMAC-SHA256 Credential=id/20260102/eu-west-1/s3tables/aws4_request,"
                + " SignedHeaders=host;x-amz-content-sha256;x-amz-date;x-amz-security-token,"
                + " Signature=402b922f39df6c188dfc231f028e5d679d958d468f30995ef0189ea3067488d6");
  }
}
