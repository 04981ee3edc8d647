package dev.weir.crds.user;

import dev.weir.crds.ApiGroup;
import dev.weir.crds.WeirResource;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn.Type;
import io.fabric8.kubernetes.model.annotation.Categories;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.Objects;

/** A user for a program, whose token Weir stores in a Secret and rotates. */
@Group(ApiGroup.NAME)
@Version(ApiGroup.VERSION)
@ShortNames("suser")
@Categories("weir")
@AdditionalPrinterColumn(name = "User", jsonPath = ".status.user", type = Type.STRING)
@AdditionalPrinterColumn(name = "Secret", jsonPath = ".status.secretName", type = Type.STRING)
@AdditionalPrinterColumn(name = "Rotated", jsonPath = ".status.token.issueTime", type = Type.DATE)
@AdditionalPrinterColumn(
    name = "Ready",
    jsonPath = ".status.conditions[?(@.type==\"Ready\")].status",
    type = Type.STRING)
@AdditionalPrinterColumn(
    name = "Reason",
    jsonPath = ".status.conditions[?(@.type==\"Ready\")].reason",
    type = Type.STRING)
@AdditionalPrinterColumn(name = "Age", jsonPath = ".metadata.creationTimestamp", type = Type.DATE)
public final class ServiceUser extends WeirResource<ServiceUserSpec, ServiceUserStatus> {
  private static final long serialVersionUID = 1L;

  public String userNameOrDefault() {
    return Objects.requireNonNullElse(getSpec().userName(), getMetadata().getName());
  }

  public String secretNameOrDefault() {
    return Objects.requireNonNullElse(getSpec().secretName(), getMetadata().getName() + "-token");
  }
}
