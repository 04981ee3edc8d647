package dev.weir.web.catalog;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Policy;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.web.api.RelationType;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;

/**
 * A table or view that a principal may know of.
 *
 * @param namespace levels joined by dots
 * @param name without the namespace
 * @param type table or view
 * @param uuid stays the same when it is renamed
 * @param metadataLocation immutable: the same location always holds the same bytes
 * @param policy what the principal may do with it and see of it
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

  /** {@code namespace.table}. */
  String qualifiedName() {
    return namespace + "." + name;
  }

  /** As Iceberg names it. */
  TableIdentifier identifier() {
    return TableIdentifier.of(Namespace.of(namespace.split("\\.")), name);
  }

  /** Whether its columns and properties may be changed. */
  boolean isAlterable() {
    return policy.getPrivilegesList().contains(Privilege.ALTER);
  }

  /**
   * @throws WeirException PERMISSION_DENIED without that privilege
   */
  void require(Privilege privilege) {
    if (!policy.getPrivilegesList().contains(privilege)) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "You have no privilege " + privilege + " on " + qualifiedName() + ".",
          "Ask an administrator for: GRANT " + privilege + " ON " + qualifiedName() + " TO ROLE …");
    }
  }

  /** Whether it may be read without a row filter or column mask. */
  boolean isUnrestricted() {
    return policy.getPrivilegesList().contains(Privilege.SELECT)
        && !hasRowFilter()
        && policy.getColumnMasksCount() == 0;
  }

  /** Whether a row filter applies, which must also hide the row counts in the metadata. */
  boolean hasRowFilter() {
    return policy.getRowFiltersCount() > 0;
  }

  /** Whether what the metadata says about values may be shown: a row filter hides rows. */
  boolean showsBounds(String column) {
    return policy.getRowFiltersCount() == 0 && !policy.containsColumnMasks(column);
  }
}
