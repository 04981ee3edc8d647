package dev.weir.crds.model;

import dev.weir.crds.ApiGroup;
import dev.weir.crds.WeirResource;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn.Type;
import io.fabric8.kubernetes.model.annotation.Categories;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Version;

/** A base table with joins, calculated columns and named measures, on which charts are built. */
@Group(ApiGroup.NAME)
@Version(ApiGroup.VERSION)
@ShortNames("mdl")
@Categories("weir")
@AdditionalPrinterColumn(name = "Title", jsonPath = ".spec.title", type = Type.STRING)
@AdditionalPrinterColumn(name = "Table", jsonPath = ".spec.table", type = Type.STRING)
@AdditionalPrinterColumn(name = "Measures", jsonPath = ".status.measures", type = Type.INTEGER)
@AdditionalPrinterColumn(
    name = "Ready",
    jsonPath = ".status.conditions[?(@.type==\"Ready\")].status",
    type = Type.STRING)
@AdditionalPrinterColumn(
    name = "Reason",
    jsonPath = ".status.conditions[?(@.type==\"Ready\")].reason",
    type = Type.STRING)
@AdditionalPrinterColumn(name = "Age", jsonPath = ".metadata.creationTimestamp", type = Type.DATE)
@AdditionalPrinterColumn(name = "URL", jsonPath = ".status.url", type = Type.STRING, priority = 1)
@AdditionalPrinterColumn(
    name = "Description",
    jsonPath = ".spec.description",
    type = Type.STRING,
    priority = 1)
public final class Model extends WeirResource<ModelSpec, ModelStatus> {
  private static final long serialVersionUID = 1L;
}
