package dev.weir.crds.stream;

import dev.weir.crds.ApiGroup;
import dev.weir.crds.WeirResource;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn.Type;
import io.fabric8.kubernetes.model.annotation.Categories;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Version;

/** A continuous load of tables from Kafka, PostgreSQL or a prefix of the object store. */
@Group(ApiGroup.NAME)
@Version(ApiGroup.VERSION)
@ShortNames("strm")
@Categories("weir")
@AdditionalPrinterColumn(name = "Source", jsonPath = ".status.source", type = Type.STRING)
@AdditionalPrinterColumn(name = "Phase", jsonPath = ".status.phase", type = Type.STRING)
@AdditionalPrinterColumn(name = "Lag", jsonPath = ".status.lagSeconds", type = Type.INTEGER)
@AdditionalPrinterColumn(name = "Applied", jsonPath = ".status.appliedRows", type = Type.INTEGER)
@AdditionalPrinterColumn(name = "Rejected", jsonPath = ".status.rejectedRows", type = Type.INTEGER)
@AdditionalPrinterColumn(
    name = "Error",
    jsonPath = ".status.lastError",
    type = Type.STRING,
    priority = 1)
@AdditionalPrinterColumn(
    name = "Ready",
    jsonPath = ".status.conditions[?(@.type==\"Ready\")].status",
    type = Type.STRING)
@AdditionalPrinterColumn(
    name = "Reason",
    jsonPath = ".status.conditions[?(@.type==\"Ready\")].reason",
    type = Type.STRING)
@AdditionalPrinterColumn(name = "Age", jsonPath = ".metadata.creationTimestamp", type = Type.DATE)
public final class Stream extends WeirResource<StreamSpec, StreamStatus> {
  private static final long serialVersionUID = 1L;
}
