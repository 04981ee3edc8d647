package dev.weir.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.component.TlsDirectory;
import dev.weir.crds.warehouse.Warehouse;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class FlightServiceIT {
  private final TestingControlPlane controlPlane = TestingControlPlane.shared();
  private final KubernetesClient client = controlPlane.client();
  private final String namespace = controlPlane.namespace("flight");

  private Resource<Warehouse> warehouse() {
    return client.resources(Warehouse.class).inNamespace(namespace).withName("local");
  }

  private void setFlight(String flight) {
    warehouse()
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"spec\":{\"gateway\":{\"flight\":" + flight.replace('\'', '"') + "}}}");
  }

  private @Nullable Service service(String name) {
    return client.services().inNamespace(namespace).withName(name).get();
  }

  private RunningOperator startOperator() {
    return new RunningOperator(
        controlPlane, namespace, TestingAddresses.ofWeb(URI.create("http://127.0.0.1:1")));
  }

  @Test
  void shouldRejectSettingsThatCannotWork() {
    TestingResources.createWarehouse(client, "development", namespace);

    assertThatThrownBy(() -> setFlight("{'plaintext':false}")).hasMessageContaining("requires tls");
    assertThatThrownBy(() -> setFlight("{'tls':{'dnsNames':['10.0.0.1']}}"))
        .hasMessageContaining("host names");
    assertThatThrownBy(
            () -> setFlight("{'tls':{'service':{'loadBalancerSourceRanges':['10.0.0.0/8']}}}"))
        .hasMessageContaining("requires type: LoadBalancer");
  }

  @Test
  @Tag("long")
  void shouldExposeOnlyTheTlsPort() throws Exception {
    TestingResources.createWarehouse(client, "development", namespace);
    setFlight(
        "{'plaintext':false,'tls':{'dnsNames':['sql.example.com'],'service':{'type':'LoadBalancer','annotations':{'a':'b'},'loadBalancerSourceRanges':['10.0.0.0/8']}}}");
    try (RunningOperator operator = startOperator()) {
      Eventually.holds(() -> assertThat(operator.succeeded("Warehouse")).isPositive());
      Eventually.holds(() -> assertThat(warehouse().get().getStatus()).isNotNull());
    }

    assertThat(warehouse().get().getStatus().flightSqlUrl())
        .isEqualTo("grpc+tls://sql.example.com:7411");
    Service service = service("local-flight");
    assertThat(service.getSpec().getPorts()).extracting(ServicePort::getPort).containsExactly(7411);
    assertThat(service.getSpec().getLoadBalancerSourceRanges()).containsExactly("10.0.0.0/8");
    assertThat(service.getMetadata().getAnnotations()).containsEntry("a", "b");
    assertThat(service("local-gateway").getSpec().getPorts())
        .extracting(ServicePort::getPort)
        .doesNotContain(7410);
    String pem =
        client
            .secrets()
            .inNamespace(namespace)
            .withName("local-flight-tls")
            .require()
            .getData()
            .get("tls.crt");
    X509Certificate certificate =
        TlsDirectory.certificates(
                new String(Base64.getDecoder().decode(pem), StandardCharsets.US_ASCII))
            .getFirst();
    assertThat(certificate.getSubjectAlternativeNames())
        .extracting(List::getLast)
        .asString()
        .contains("sql.example.com", "local-flight." + namespace + ".svc");
    assertThat(certificate.getExtendedKeyUsage())
        .as("only serverAuth")
        .containsExactly("1.3.6.1.5.5.7.3.1");

    try (RunningOperator operator = startOperator()) {
      Eventually.holds(() -> assertThat(operator.succeeded("Warehouse")).isPositive());
      assertThat(operator.writes()).isZero();

      setFlight("{'tls':{'service':{'type':'ClusterIP','loadBalancerSourceRanges':null}}}");
      Eventually.holds(
          () -> assertThat(service("local-flight").getSpec().getType()).isEqualTo("ClusterIP"));
      setFlight("{'tls':{'secretRef':{'name':'absent'}}}");
      Eventually.holds(
          () ->
              assertThat(warehouse().get().getStatus().lastError())
                  .contains("spec.gateway.flight.tls.secretRef"));
      setFlight("null");
      Eventually.holds(() -> assertThat(service("local-flight")).isNull());
    }
  }
}
