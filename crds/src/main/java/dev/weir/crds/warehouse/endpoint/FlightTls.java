package dev.weir.crds.warehouse.endpoint;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import dev.weir.crds.reference.ObjectRef;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The certificate and the Service of Flight SQL over TLS. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value =
        "!has(self.dnsNames) || self.dnsNames.all(name, name.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$') && !name.matches('^[0-9.]+$'))",
    message =
        "dnsNames must be lowercase host names, not addresses or wildcards; for example: sql.example.com")
public record FlightTls(
    @JsonPropertyDescription(
            "Secret of type kubernetes.io/tls with the server's certificate. If omitted, the Warehouse's CA issues a certificate into the Secret `NAME-flight-tls`.")
        @Nullable ObjectRef secretRef,
    @Size(max = 16)
        @JsonPropertyDescription(
            "Host names that external clients use. They are added to an issued certificate, and the first is reported in `status.flightSqlTlsUrl`.")
        List<@Size(max = 253) String> dnsNames,
    @JsonPropertyDescription(
            "The Service that exposes the TLS port, and port 7432 with `postgres.external`.")
        FlightService service) {

  public FlightTls {
    dnsNames = SpecDefaults.copyOf(dnsNames);
    service = SpecDefaults.orElse(service, new FlightService(null, null, null));
  }
}
