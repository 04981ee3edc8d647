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
 * Posts JSON to services. Connects to the very address that was checked, and follows no redirect,
 * which could lead elsewhere. Thread-safe.
 */
final class Webhooks {
  private static final MediaType JSON = MediaType.get("application/json; charset=utf-8");
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final OutgoingAddresses addresses;
  private final OkHttpClient client;

  Webhooks(OutgoingAddresses addresses) {
    this(addresses, PATIENCE);
  }

  /**
   * @param patience for one call, from the look-up of the name to the end of the answer
   */
  Webhooks(OutgoingAddresses addresses, Duration patience) {
    this.addresses = addresses;
    this.client =
        new OkHttpClient.Builder()
            .dns(host -> addresses.check(host, Dns.SYSTEM.lookup(host)))
            .proxy(Proxy.NO_PROXY)
            .followRedirects(false)
            .followSslRedirects(false)
            .retryOnConnectionFailure(false)
            .callTimeout(patience)
            .build();
  }

  /**
   * Posts once.
   *
   * @param url a secret: no message tells more of it than the host
   * @param key the same for the same message, so that a service can leave out what it has
   * @throws WeirException UNAVAILABLE when it may work later
   */
  void post(String url, String key, ObjectNode message) {
    HttpUrl target = HttpUrl.parse(url);
    if (target == null) {
      throw new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          "The address of a webhook is no URL.",
          "It begins with https://.");
    }
    String host = target.host();
    Request request =
        new Request.Builder()
            .url(target)
            .header("Idempotency-Key", key)
            .post(RequestBody.create(message.toString(), JSON))
            .build();
    try {
      if (OutgoingAddresses.isNumber(host)) {
        // Nobody looks up a number, so nobody else checks it.
        List<InetAddress> unused = addresses.check(host, List.of(InetAddress.getByName(host)));
      }
      try (Response answer = client.newCall(request).execute()) {
        if (!answer.isSuccessful()) {
          throw refused(host, answer);
        }
      }
    } catch (OutgoingAddresses.RefusedAddress e) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "Webhooks may not reach " + host + ": it is on this machine or in a private network.",
          "Whoever runs Weir can allow it with WEIR_WEBHOOK_ALLOW=" + host + ".",
          e);
    } catch (IOException e) {
      throw new WeirException(
          ErrorCode.UNAVAILABLE,
          "The webhook at " + host + " does not answer: " + e.getClass().getSimpleName() + ".",
          "It is tried again.",
          e);
    }
  }

  private static WeirException refused(String host, Response response) {
    boolean passing = HttpRetries.isTemporary(response);
    return new WeirException(
        passing ? ErrorCode.UNAVAILABLE : ErrorCode.BAD_REQUEST,
        "The webhook at " + host + " answered with status " + response.code() + ".",
        passing ? "It is tried again." : "Check its address and its type.",
        passing ? HttpRetries.findRetryAfter(response) : null);
  }
}
