package dev.weir.engine.protocol.flight;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.engine.analyzer.metadata.IcebergMetadataCache;
import dev.weir.engine.analyzer.resolve.MetaClient;
import dev.weir.types.ColumnTypes;
import dev.weir.types.SqlTypeNames;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.Types.NestedField;

/** A {@link RelationCatalog} backed by the meta service and the Iceberg metadata files. */
public final class MetaRelationCatalog implements RelationCatalog {
  private final MetaClient meta;
  private final IcebergMetadataCache metadata;

  public MetaRelationCatalog(MetaClient meta, IcebergMetadataCache metadata) {
    this.meta = meta;
    this.metadata = metadata;
  }

  @Override
  public List<String> namespaces(Caller caller) {
    return meta.listRelations(caller).getNamespacesList().stream()
        .map(namespace -> String.join(".", namespace.getLevelsList()))
        .sorted()
        .toList();
  }

  @Override
  public List<CatalogRelation> relations(Caller caller) {
    return meta.listRelations(caller).getRelationsList().stream()
        .map(this::relation)
        .sorted(
            Comparator.comparing(CatalogRelation::namespace).thenComparing(CatalogRelation::name))
        .toList();
  }

  private CatalogRelation relation(Relation relation) {
    String namespace = String.join(".", relation.getName().getNamespaceList());
    String name = relation.getName().getName();
    String location = relation.getMetadataLocation();
    if (relation.getKind() == RelationKind.VIEW) {
      return new CatalogRelation(
          namespace,
          name,
          CatalogRelation.VIEW,
          () -> columns(metadata.view(location).schema(), metadata.view(location).properties()),
          List::of);
    }
    return new CatalogRelation(
        namespace,
        name,
        CatalogRelation.TABLE,
        () -> columns(metadata.table(location).schema(), metadata.table(location).properties()),
        () -> primaryKey(metadata.table(location).schema()));
  }

  private static List<ResultColumn> columns(Schema schema, Map<String, String> properties) {
    ColumnTypes types = ColumnTypes.of(schema, properties);
    return schema.columns().stream()
        .filter(c -> SqlTypeNames.isReadable(c.type()))
        .map(c -> new ResultColumn(c.name(), types.engineName(c), c.isOptional()))
        .toList();
  }

  private static List<String> primaryKey(Schema schema) {
    Set<Integer> ids = schema.identifierFieldIds();
    return schema.columns().stream()
        .filter(column -> ids.contains(column.fieldId()))
        .map(NestedField::name)
        .toList();
  }
}
