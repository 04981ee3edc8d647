package dev.weir.operator.warehouse.desired;

import dev.weir.operator.apply.ObservedObjects;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.tls.TrustBundle;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the certificate Secrets in the state that {@link ComponentCertificates} computes. Writes
 * only changes, with optimistic locking.
 */
public final class CertificateSecrets {
  private static final Logger LOG = LoggerFactory.getLogger(CertificateSecrets.class);
  private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

  private final KubernetesClient client;
  private final WarehouseModel model;
  private final ObservedObjects observed;

  public CertificateSecrets(
      KubernetesClient client, WarehouseModel model, ObservedObjects observed) {
    this.client = client;
    this.model = model;
    this.observed = observed;
  }

  /**
   * Writes the Secrets that differ. On a conflict, the remaining writes wait until the informer has
   * caught up, so that no certificate is distributed before its CA is stored.
   */
  public void sync(Instant now) {
    WarehouseNames names = model.names();
    ComponentCertificates certificates = new ComponentCertificates(names, observed, now);
    TrustBundle trust = certificates.trust();
    if (!write(caMetadata(model), ComponentCertificates.entries(trust))) {
      return;
    }
    for (String holder : ComponentCertificates.HOLDERS) {
      if (!write(metadata(model, holder), certificates.entries(holder, trust))) {
        return;
      }
    }
    Set<String> hosts = FlightObjects.issuedHosts(model.warehouse());
    if (!hosts.isEmpty()) {
      boolean unused = write(flightMetadata(model), certificates.flightEntries(hosts, trust));
    }
  }

  /**
   * Returns the Secrets with their desired metadata only. Their data is not managed by server-side
   * apply.
   */
  static List<HasMetadata> metadata(WarehouseModel model) {
    if (model.spec().tls() != null) {
      return List.of(); // cert-manager owns the Secrets
    }
    List<HasMetadata> metadata = new ArrayList<>();
    metadata.add(new SecretBuilder().withMetadata(caMetadata(model)).build());
    ComponentCertificates.HOLDERS.forEach(
        holder -> metadata.add(new SecretBuilder().withMetadata(metadata(model, holder)).build()));
    if (!FlightObjects.issuedHosts(model.warehouse()).isEmpty()) {
      metadata.add(new SecretBuilder().withMetadata(flightMetadata(model)).build());
    }
    return metadata;
  }

  private static ObjectMeta flightMetadata(WarehouseModel model) {
    return model.metadata(WarehouseNames.GATEWAY, FlightObjects.issuedSecret(model.names()));
  }

  private static ObjectMeta caMetadata(WarehouseModel model) {
    return model.metadata(WarehouseNames.OPERATOR, model.names().caSecret());
  }

  private static ObjectMeta metadata(WarehouseModel model, String holder) {
    return model.metadata(holder, model.names().tlsSecret(holder));
  }

  /** Writes a Secret if its data differs. Returns false on a conflict. */
  private boolean write(ObjectMeta metadata, Map<String, String> entries) {
    Secret live = observed.find(Secret.class, metadata.getName()).orElse(null);
    if (live != null && entries.equals(live.getData())) {
      return true;
    }
    LOG.info(
        "writing certificate namespace={} secret={} new={}",
        metadata.getNamespace(),
        metadata.getName(),
        live == null);
    try {
      if (live == null) {
        var unused =
            client
                .resource(
                    new SecretBuilder()
                        .withMetadata(metadata)
                        .withType("Opaque")
                        .withData(entries)
                        .build())
                .create();
      } else {
        var unused = client.resource(live).patch(MERGE, patch(live, entries));
      }
      return true;
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
        return false;
      }
      throw e;
    }
  }

  /**
   * Builds a merge patch with the observed resourceVersion, so that it fails after a concurrent
   * change.
   */
  private static String patch(Secret live, Map<String, String> entries) {
    return Serialization.asJson(
        Map.of(
            "metadata",
            Map.of("resourceVersion", live.getMetadata().getResourceVersion()),
            "data",
            entries));
  }
}
