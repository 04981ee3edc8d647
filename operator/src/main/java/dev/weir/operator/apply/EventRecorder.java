package dev.weir.operator.apply;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.MicroTime;
import io.fabric8.kubernetes.api.model.events.v1.Event;
import io.fabric8.kubernetes.api.model.events.v1.EventBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records Kubernetes events, which {@code kubectl describe} shows. A failed write is only logged,
 * because the status carries the same information. Thread-safe.
 */
public final class EventRecorder {
  private static final Logger LOG = LoggerFactory.getLogger(EventRecorder.class);
  private static final DateTimeFormatter MICROS =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSSSS'Z'");
  private static final int NOTE_CHARS_MAX = 1_024;

  private final KubernetesClient client;
  private final String instance;

  /**
   * @param client closed by the caller
   * @param instance the name of the operator's pod
   */
  public EventRecorder(KubernetesClient client, String instance) {
    this.client = client;
    this.instance = instance;
  }

  /** The event type. A warning needs the user's attention. */
  public enum Type {
    NORMAL("Normal"),
    WARNING("Warning");

    private final String text;

    Type(String text) {
      this.text = text;
    }
  }

  /**
   * Records an event.
   *
   * @param action the action taken, in CamelCase
   * @param reason the reason for it, in CamelCase
   * @param note a human-readable description
   */
  public void write(HasMetadata regarding, Type type, String action, String reason, String note) {
    try {
      var unused = client.resource(event(regarding, type, action, reason, note)).create();
    } catch (KubernetesClientException e) {
      LOG.warn(
          "cannot write event reason={} namespace={} name={}: {}",
          reason,
          regarding.getMetadata().getNamespace(),
          regarding.getMetadata().getName(),
          e.getMessage());
    }
  }

  private Event event(HasMetadata regarding, Type type, String action, String reason, String note) {
    return new EventBuilder()
        .withNewMetadata()
        .withGenerateName(regarding.getMetadata().getName() + "-")
        .withNamespace(regarding.getMetadata().getNamespace())
        .endMetadata()
        .withEventTime(new MicroTime(MICROS.format(ZonedDateTime.now(ZoneOffset.UTC))))
        .withReportingController("weir.dev/operator")
        .withReportingInstance(instance)
        .withAction(action)
        .withReason(reason)
        .withType(type.text)
        .withNote(note.substring(0, Math.min(NOTE_CHARS_MAX, note.length())))
        .withNewRegarding()
        .withApiVersion(regarding.getApiVersion())
        .withKind(regarding.getKind())
        .withNamespace(regarding.getMetadata().getNamespace())
        .withName(regarding.getMetadata().getName())
        .withUid(regarding.getMetadata().getUid())
        .endRegarding()
        .build();
  }
}
