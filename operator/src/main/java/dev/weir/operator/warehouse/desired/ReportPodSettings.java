package dev.weir.operator.warehouse.desired;

import dev.weir.contracts.caller.Teams;
import dev.weir.contracts.config.PodEnvironment;
import dev.weir.crds.reference.ObjectRef;
import dev.weir.crds.warehouse.Mail;
import dev.weir.crds.warehouse.WarehouseSpec;
import dev.weir.crds.warehouse.Webhooks;
import dev.weir.operator.pod.ComponentPodBuilder;
import java.util.Map;

/**
 * Passes the mail and webhook settings to the pods that send reports, using the same variables and
 * secrets as standalone mode. A missing Secret does not block the pods; each affected report fails
 * with an error instead.
 */
final class ReportPodSettings {
  /** The name of the mail server's secret in the secrets directory. */
  private static final String MAIL = "mail";

  /** The port on which mail servers expect implicit TLS. */
  private static final int SMTPS_PORT = 465;

  private ReportPodSettings() {}

  static void addTo(ComponentPodBuilder pod, WarehouseModel model) {
    WarehouseSpec spec = model.spec();
    Mail mail = spec.mail();
    Webhooks webhooks = spec.webhooks();
    // Mounted even without teams, so that listing the first team restarts no pod.
    mount(pod, "team-webhooks", Teams.SECRETS, new ObjectRef(model.names().teamsSecret()));
    ComponentPodBuilder unused =
        pod.environment(PodEnvironment.SECRETS, PodEnvironment.SECRETS_FOLDER);
    if (mail != null) {
      unused =
          pod.environment(PodEnvironment.MAIL_SERVER, server(mail))
              .environment(PodEnvironment.MAIL_FROM, mail.from());
      if (mail.secretRef() != null) {
        mount(pod, MAIL, MAIL, mail.secretRef());
      }
    }
    if (webhooks != null) {
      unused =
          pod.environment(
              PodEnvironment.WEBHOOK_ALLOW,
              webhooks.allow().isEmpty() ? null : String.join(",", webhooks.allow()));
      for (int i = 0; i < webhooks.secretRefs().size(); i++) {
        ObjectRef secret = webhooks.secretRefs().get(i);
        mount(pod, "webhook-" + i, secret.name(), secret);
      }
    }
  }

  private static void mount(ComponentPodBuilder pod, String volume, String name, ObjectRef secret) {
    ComponentPodBuilder unused =
        pod.optionalSecretVolume(
            volume, PodEnvironment.SECRETS_FOLDER + "/" + name, secret.name(), Map.of());
  }

  /** Returns the mail server URL in the format of {@code WEIR_MAIL_SERVER}. */
  static String server(Mail mail) {
    String address = mail.host() + ":" + mail.port();
    return !mail.startTls()
        ? "smtp://" + address + "?tls=none"
        : (mail.port() == SMTPS_PORT ? "smtps://" : "smtp://") + address;
  }
}
