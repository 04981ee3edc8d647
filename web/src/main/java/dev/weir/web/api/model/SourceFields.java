package dev.weir.web.api.model;

import java.util.List;

/** The fields and measures that a structured query on a table or model can use. */
public record SourceFields(List<SourceField> fields, List<SourceMeasure> measures) {}
