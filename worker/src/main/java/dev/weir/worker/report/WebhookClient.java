package dev.weir.worker.report;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Proxy;
import java.time.Duration;
import java.util.List;
import okhttp3.Dns;
import okhttp3.HttpUrl;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;

/**
 * Posts JSON to webhooks. It connects only to addresses that {@link WebhookAddressPolicy} allows,
 * and does not follow redirects, which could bypass that policy. Thread-safe.
 */
final class WebhookClient {
  private static final MediaType JSON = MediaType.get("application/json; charset=utf-8");
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final WebhookAddressPolicy addresses;
  private final OkHttpClient client;

  WebhookClient(WebhookAddressPolicy addresses) {
    this(addresses, TIMEOUT);
  }

  /**
   * Creates the client.
   *
   * @param timeout timeout for a whole call, from DNS lookup to the end of the response
   */
  WebhookClient(WebhookAddressPolicy addresses, Duration timeout) {
    this.addresses = addresses;
    this.client =
        new OkHttpClient.Builder()
            .dns(host -> addresses.check(host, Dns.SYSTEM.lookup(host)))
            .proxy(Proxy.NO_PROXY)
            .followRedirects(false)
            .followSslRedirects(false)
            .retryOnConnectionFailure(false)
            .callTimeout(timeout)
            .build();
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
      if (WebhookAddressPolicy.isIpLiteral(host)) {
        // The address policy is normally checked during DNS resolution. An IP literal is not
        // resolved, so check it here.
        List<InetAddress> unused = addresses.check(host, List.of(InetAddress.getByName(host)));
      }
      try (Response response = client.newCall(request).execute()) {
        if (!response.isSuccessful()) {
          throw statusFailure(host, response);
        }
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
          "The webhook at " + host + " is not responding: " + e.getClass().getSimpleName() + ".",
          "Delivery is retried automatically.",
          e);
    }
  }

  private static WeirException statusFailure(String host, Response response) {
    boolean temporary = HttpRetries.isTemporary(response);
    return new WeirException(
        temporary ? ErrorCode.UNAVAILABLE : ErrorCode.BAD_REQUEST,
        "The webhook at " + host + " responded with status " + response.code() + ".",
        temporary ? "Delivery is retried automatically." : "Check the webhook's URL and type.",
        temporary ? HttpRetries.findRetryAfter(response) : null);
  }
}
