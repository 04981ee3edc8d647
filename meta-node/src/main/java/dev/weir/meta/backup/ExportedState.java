package dev.weir.meta.backup;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.StringValue;
import dev.weir.contracts.config.MetaConfig.Bootstrap;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.meta.service.StateBackup;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.StreamKeys;
import dev.weir.meta.state.Versioned;
import dev.weir.meta.state.v1.Applied;
import dev.weir.meta.state.v1.Mutation;
import dev.weir.meta.state.v1.PrincipalRecord;
import dev.weir.meta.state.v1.RelationRecord;
import dev.weir.meta.stream.LogBackup;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The state of a meta group in the form of {@link StateBackup}, held in memory. Immutable. */
public final class ExportedState {
  private final Bootstrap bootstrap = Bootstrap.standard(null);
  private final ByteString relationPrefix =
      ByteString.copyFrom(StateKeys.relations(bootstrap.tenant()));
  private final Map<ByteString, ByteString> entries;

  private ExportedState(Map<ByteString, ByteString> entries) {
    this.entries = entries;
  }

  /**
   * Parses a state.
   *
   * @throws WeirException DATA_FOLDER_UNUSABLE if a later release created it
   */
  public static ExportedState parse(InputStream in) throws IOException {
    Map<ByteString, ByteString> entries = new LinkedHashMap<>();
    for (Mutation each = Mutation.parseDelimitedFrom(in);
        each != null;
        each = Mutation.parseDelimitedFrom(in)) {
      entries.put(each.getKey(), each.getPut());
    }
    ByteString applied = entries.get(ByteString.copyFrom(StateKeys.APPLIED));
    if (applied != null) {
      StateBackup.requireLayout(Applied.parseFrom(applied).getLayout());
    }
    return new ExportedState(entries);
  }

  /** Returns whether the group has created its tenant, which it does once it has a leader. */
  public boolean hasTenant() {
    return entries.containsKey(ByteString.copyFrom(StateKeys.tenant(bootstrap.tenant())));
  }

  /** Returns the {@link CatalogIdentity}; empty in the state of an earlier release. */
  public String catalogId() throws IOException {
    ByteString key = ByteString.copyFrom(StateKeys.catalogId(bootstrap.tenant()));
    return StringValue.parseFrom(entries.getOrDefault(key, ByteString.EMPTY)).getValue();
  }

  /** Returns all tables and views. */
  public List<RelationRecord> relations() {
    return entries.entrySet().stream()
        .filter(entry -> entry.getKey().startsWith(relationPrefix))
        .map(entry -> relationOf(entry.getValue()))
        .toList();
  }

  /** Returns the names of the objects with unapplied rows, by table UUID. */
  public Map<String, List<String>> backlogs() {
    ByteString prefix = ByteString.copyFrom(StreamKeys.logRecords(bootstrap.tenant()));
    return LogBackup.files(
        entries.entrySet().stream()
            .filter(entry -> entry.getKey().startsWith(prefix))
            .map(
                entry ->
                    new StateView.Entry(
                        entry.getKey().toByteArray(),
                        new Versioned<>(0, entry.getValue().toByteArray())))
            .toList());
  }

  /** Returns whether a new group has nothing beyond its administrator and first namespace. */
  public boolean isNew() {
    return entries.keySet().stream().allMatch(this::isInitial);
  }

  /** Returns whether everything that was added to a new group is also in {@code backup}. */
  public boolean isPartOf(ExportedState backup) {
    return entries.keySet().stream()
        .allMatch(key -> isInitial(key) || backup.entries.containsKey(key));
  }

  /** Tokens count as initial, because they are retained and belong to a user that is checked. */
  private boolean isInitial(ByteString key) {
    String tenant = bootstrap.tenant();
    return key.byteAt(0) == 0
        || key.startsWith(ByteString.copyFrom(StateKeys.tokens(tenant)))
        || Set.of(
                ByteString.copyFrom(StateKeys.tenant(tenant)),
                ByteString.copyFrom(StateKeys.catalogVersion(tenant)),
                ByteString.copyFrom(StateKeys.accessVersion(tenant)),
                ByteString.copyFrom(StateKeys.namespace(tenant, List.of(bootstrap.namespace()))),
                ByteString.copyFrom(StateKeys.catalogId(tenant)),
                administratorKey())
            .contains(key);
  }

  private ByteString administratorKey() {
    return ByteString.copyFrom(StateKeys.principal(bootstrap.tenant(), bootstrap.principal()));
  }

  /**
   * Returns the state to import into a new group. The built-in administrator is an administrator
   * even if the source demoted it, because the new group's own token belongs to that user.
   *
   * @param locations maps the metadata locations of the source to those of the new group
   */
  public ExportedState forImport(Map<String, String> locations) throws IOException {
    Map<ByteString, ByteString> changed = new LinkedHashMap<>(entries);
    changed.replaceAll(
        (key, value) -> {
          if (!key.startsWith(relationPrefix)) {
            return value;
          }
          RelationRecord relation = relationOf(value);
          String before = relation.getMetadataLocation();
          return relation.toBuilder()
              .setMetadataLocation(locations.getOrDefault(before, before))
              .build()
              .toByteString();
        });
    ByteString administrator = changed.get(administratorKey());
    if (administrator != null) {
      changed.put(
          administratorKey(),
          PrincipalRecord.parseFrom(administrator).toBuilder()
              .setAdmin(true)
              .build()
              .toByteString());
    }
    // This entry rebinds the published cluster grants, even if it is empty, so it must follow the
    // chunks with the users and roles.
    ByteString settings = ByteString.copyFrom(StateKeys.warehouseSettings());
    changed.put(settings, Objects.requireNonNullElse(changed.remove(settings), ByteString.EMPTY));
    return new ExportedState(changed);
  }

  /** Serializes the state in chunks of whole entries. */
  public List<ByteString> toChunks() throws IOException {
    List<ByteString> chunks = new ArrayList<>();
    ByteString.Output chunk = ByteString.newOutput();
    for (Map.Entry<ByteString, ByteString> entry : entries.entrySet()) {
      if (chunk.size() >= MetaBackupEndpoint.CHUNK_BYTES) {
        chunks.add(chunk.toByteString());
        chunk.reset();
      }
      Mutation.newBuilder()
          .setKey(entry.getKey())
          .setPut(entry.getValue())
          .build()
          .writeDelimitedTo(chunk);
    }
    chunks.add(chunk.toByteString());
    return chunks;
  }

  private static RelationRecord relationOf(ByteString value) {
    try {
      return RelationRecord.parseFrom(value);
    } catch (InvalidProtocolBufferException e) {
      throw new WeirException(
          ErrorCode.CORRUPT_DATA_FILE, "A catalog record is corrupt.", "Use another backup.", e);
    }
  }
}
