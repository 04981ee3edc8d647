package dev.weir.web.catalog;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Policy;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.web.api.catalog.RelationType;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;

/**
 * A table or view that is visible to a principal.
 *
 * @param namespace namespace levels joined by dots
 * @param name name without the namespace
 * @param uuid stable across renames
 * @param metadataLocation location of the metadata file, whose content is immutable
 * @param policy the principal's privileges, row filters and column masks
 */
record VisibleRelation(
    String namespace,
    String name,
    RelationType type,
    String uuid,
    String metadataLocation,
    Policy policy) {

  static VisibleRelation of(Relation relation) {
    return new VisibleRelation(
        String.join(".", relation.getName().getNamespaceList()),
        relation.getName().getName(),
        relation.getKind() == RelationKind.VIEW ? RelationType.VIEW : RelationType.TABLE,
        relation.getUuid(),
        relation.getMetadataLocation(),
        relation.getPolicy());
  }

  /** Returns the name as {@code namespace.table}. */
  String qualifiedName() {
    return namespace + "." + name;
  }

  TableIdentifier identifier() {
    return TableIdentifier.of(Namespace.of(namespace.split("\\.")), name);
  }

  /** Returns whether the principal may change the relation's columns and properties. */
  boolean isAlterable() {
    return policy.getPrivilegesList().contains(Privilege.ALTER);
  }

  /**
   * Checks that the principal has a privilege on this relation.
   *
   * @throws WeirException PERMISSION_DENIED otherwise
   */
  void require(Privilege privilege) {
    if (!policy.getPrivilegesList().contains(privilege)) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "You do not have the " + privilege + " privilege on " + qualifiedName() + ".",
          "Ask an administrator to run: GRANT "
              + privilege
              + " ON "
              + qualifiedName()
              + " TO ROLE …");
    }
  }

  /** Returns whether the principal may read the relation without a row filter or column mask. */
  boolean isUnrestricted() {
    return policy.getPrivilegesList().contains(Privilege.SELECT)
        && !hasRowFilter()
        && policy.getColumnMasksCount() == 0;
  }

  /**
   * Returns whether a row filter applies. If so, row counts from the metadata must be hidden too.
   */
  boolean hasRowFilter() {
    return policy.getRowFiltersCount() > 0;
  }

  /**
   * Returns whether the column's statistics may be shown to the principal. They must be hidden if a
   * row filter or column mask applies, because they would leak hidden values.
   */
  boolean showsBounds(String column) {
    return policy.getRowFiltersCount() == 0 && !policy.containsColumnMasks(column);
  }
}
