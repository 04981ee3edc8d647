package dev.weir.crds.yaml;

import dev.weir.crds.WeirResource;
import dev.weir.crds.kind.Kind;
import dev.weir.crds.validation.Problem;

/**
 * A parsed resource and its source location.
 *
 * @param kind the resource's kind
 * @param resource the resource with defaults applied
 * @param place the location of its first line
 */
public record ParsedResource(Kind kind, WeirResource<?, ?> resource, Problem.FileLocation place) {}
