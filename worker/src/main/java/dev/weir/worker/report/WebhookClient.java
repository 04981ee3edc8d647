package dev.weir.worker.report;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.http.BoundedHttpClient;
import dev.weir.contracts.http.BufferedResponse;
import java.io.IOException;
import java.time.Duration;
import okhttp3.Dns;
import okhttp3.HttpUrl;
import okhttp3.MediaType;
import okhttp3.Request;
import okhttp3.RequestBody;

/**
 * Posts JSON to webhooks. It connects only to addresses that {@link WebhookAddressPolicy} allows,
 * and does not follow redirects, which could bypass that policy. Thread-safe.
 */
final class WebhookClient {
  private static final MediaType JSON = MediaType.get("application/json; charset=utf-8");
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final BoundedHttpClient client;

  WebhookClient(WebhookAddressPolicy addresses) {
    this(addresses, TIMEOUT);
  }

  /**
   * Creates the client.
   *
   * @param timeout timeout for a whole call, from DNS lookup to the end of the response
   */
  WebhookClient(WebhookAddressPolicy addresses, Duration timeout) {
    this.client =
        new BoundedHttpClient(timeout, BoundedHttpClient.NO_BODY)
            .resolvingWith(host -> addresses.check(host, Dns.SYSTEM.lookup(host)))
            .withoutProxy()
            .withoutRetries();
  }

  /**
   * Posts a message without retrying.
   *
   * @param url the webhook URL, which is secret; errors reveal only its host
   * @param key idempotency key, stable across retries so that the receiver can deduplicate
   * @throws WeirException UNAVAILABLE if the failure is temporary
   */
  void post(String url, String key, ObjectNode message) {
    HttpUrl target = HttpUrl.parse(url);
    if (target == null) {
      throw new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          "The webhook address is not a valid URL.",
          "Use a webhook URL that starts with https://.");
    }
    String host = target.host();
    Request request =
        new Request.Builder()
            .url(target)
            .header("Idempotency-Key", key)
            .post(RequestBody.create(message.toString(), JSON))
            .build();
    try {
      BufferedResponse response = client.send(request);
      if (!response.isSuccessful()) {
        throw statusFailure(host, response);
      }
    } catch (WebhookAddressPolicy.BlockedAddressException e) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "Webhooks may not connect to " + host + ", which is a local or private network address.",
          "An administrator can allow it by setting WEIR_WEBHOOK_ALLOW=" + host + ".",
          e);
    } catch (IOException e) {
      throw new WeirException(
          ErrorCode.UNAVAILABLE,
          "The webhook at " + host + " is not responding: " + BoundedHttpClient.describe(e) + ".",
          "Delivery is retried automatically.",
          e);
    }
  }

  private static WeirException statusFailure(String host, BufferedResponse response) {
    boolean temporary = response.isTransient();
    return new WeirException(
        temporary ? ErrorCode.UNAVAILABLE : ErrorCode.BAD_REQUEST,
        "The webhook at " + host + " responded with status " + response.status() + ".",
        temporary ? "Delivery is retried automatically." : "Check the webhook's URL and type.",
        temporary ? response.retryAfter().map(DeliveryRetries.RetryAfter::new).orElse(null) : null);
  }
}
