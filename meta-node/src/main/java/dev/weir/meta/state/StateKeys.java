package dev.weir.meta.state;

import dev.weir.contracts.meta.v1.ChangedObject;
import dev.weir.contracts.meta.v1.ChangedObject.Kind;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes the keys of the replicated state.
 *
 * <p>A tenant's keys start with its name, so a scan never crosses into another tenant. Global keys
 * start with a zero byte. Key parts are separated by a zero byte and namespace levels by 0x1F;
 * {@link NameValidator} rejects both in names.
 */
public final class StateKeys {
  /** The key of the last applied log position. */
  public static final byte[] APPLIED = {0, 'a'};

  private static final char TENANT = 't';
  private static final char CATALOG = 'c';
  private static final char CATALOG_ID = 'i';
  private static final char ACCESS = 'a';
  private static final char NAMESPACE = 'n';
  private static final char RELATION = 'r';
  private static final char PRINCIPAL = 'p';
  private static final char TOKEN = 'k';
  private static final char ROLE = 'o';
  private static final char FORMER_USER = 'u';
  private static final char FORMER_ROLE = 'v';
  private static final char PROVIDER_ACCOUNT = 'e';
  private static final byte SEPARATOR = 0;
  private static final String LEVEL_SEPARATOR = "\u001f";

  private StateKeys() {}

  /** Returns the key that marks a tenant's existence. */
  public static byte[] tenant(String tenant) {
    return key(tenant, TENANT);
  }

  /**
   * Returns the key that every catalog write updates. The index of the log entry that last changed
   * this key serves as the catalog's version.
   */
  public static byte[] catalogVersion(String tenant) {
    return key(tenant, CATALOG);
  }

  /** Returns the key that every write of principals, tokens or roles updates. */
  public static byte[] accessVersion(String tenant) {
    return key(tenant, ACCESS);
  }

  /** Returns the key of the ID that identifies the tenant's catalog in backups. */
  public static byte[] catalogId(String tenant) {
    return key(tenant, CATALOG_ID);
  }

  /** Returns the key of a namespace. */
  public static byte[] namespace(String tenant, List<String> levels) {
    return key(tenant, NAMESPACE, String.join(LEVEL_SEPARATOR, levels));
  }

  /**
   * Returns the key prefix of the namespaces below {@code levels}, or of all namespaces if it is
   * empty.
   */
  public static byte[] namespacesBelow(String tenant, List<String> levels) {
    return levels.isEmpty()
        ? prefix(tenant, NAMESPACE)
        : key(tenant, NAMESPACE, String.join(LEVEL_SEPARATOR, levels) + LEVEL_SEPARATOR);
  }

  /** Returns the levels encoded in a {@link #namespace} key. */
  public static List<String> namespaceOf(byte[] key) {
    return levelsOf(parts(key).get(2));
  }

  /** Returns the key of a table or view. Tables and views cannot have the same name. */
  public static byte[] relation(String tenant, List<String> namespace, String name) {
    return key(tenant, RELATION, String.join(LEVEL_SEPARATOR, namespace), name);
  }

  /** Returns the key prefix of the relations directly in a namespace. */
  public static byte[] relationsIn(String tenant, List<String> namespace) {
    return prefix(tenant, RELATION, String.join(LEVEL_SEPARATOR, namespace));
  }

  /** Returns the key prefix of all relations. */
  public static byte[] relations(String tenant) {
    return prefix(tenant, RELATION);
  }

  /** Returns the namespace encoded in a {@link #relation} key. */
  public static List<String> relationNamespaceOf(byte[] key) {
    return levelsOf(parts(key).get(2));
  }

  /** Returns the name encoded in a {@link #relation} key. */
  public static String relationNameOf(byte[] key) {
    return parts(key).get(3);
  }

  /** Returns the key of a principal. */
  public static byte[] principal(String tenant, String name) {
    return key(tenant, PRINCIPAL, name);
  }

  /** Returns the key prefix of all principals. */
  public static byte[] principals(String tenant) {
    return prefix(tenant, PRINCIPAL);
  }

  /** Returns the key that maps the hash of an issuer and a subject to a principal. */
  public static byte[] providerAccount(String tenant, String hash) {
    return key(tenant, PROVIDER_ACCOUNT, hash);
  }

  /** Returns the key of a token. */
  public static byte[] token(String tenant, String tokenId) {
    return key(tenant, TOKEN, tokenId);
  }

  /** Returns the key prefix of all tokens. */
  public static byte[] tokens(String tenant) {
    return prefix(tenant, TOKEN);
  }

  /** Returns the key of a role. */
  public static byte[] role(String tenant, String name) {
    return key(tenant, ROLE, name);
  }

  /** Returns the key prefix of all roles. */
  public static byte[] roles(String tenant) {
    return prefix(tenant, ROLE);
  }

  /** Returns the key that records a dropped user or a removed role member. */
  public static byte[] formerUser(String tenant, String name) {
    return key(tenant, FORMER_USER, name);
  }

  /** Returns the prefix of all {@link #formerUser} keys. */
  public static byte[] formerUsers(String tenant) {
    return prefix(tenant, FORMER_USER);
  }

  /** Returns the key that records a dropped role. */
  public static byte[] formerRole(String tenant, String name) {
    return key(tenant, FORMER_ROLE, name);
  }

  /** Returns the prefix of all {@link #formerRole} keys. */
  public static byte[] formerRoles(String tenant) {
    return prefix(tenant, FORMER_ROLE);
  }

  /** Returns the name encoded in the key of a principal, token, role or counter. */
  public static String nameOf(byte[] key) {
    return parts(key).get(2);
  }

  /** Returns the key that maps a token hash to its token, across all tenants. */
  public static byte[] tokenByHash(byte[] hash) {
    return ByteBuffer.allocate(2 + hash.length).put((byte) 0).put((byte) 'h').put(hash).array();
  }

  /** Returns the key of a compute node's lease. */
  public static byte[] computeNode(String cluster, String id) {
    return join(computeNodes(cluster), id.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns the key prefix of a cluster's compute nodes. */
  public static byte[] computeNodes(String cluster) {
    byte[] name = cluster.getBytes(StandardCharsets.UTF_8);
    return join(computeNodes(), join(name, new byte[] {SEPARATOR}));
  }

  /** Returns the key prefix of all compute nodes. */
  public static byte[] computeNodes() {
    return new byte[] {0, 'n'};
  }

  /**
   * Returns the key of a dropped table that awaits purging, identified by its last metadata
   * location.
   */
  public static byte[] purge(String metadataLocation) {
    return join(purges(), metadataLocation.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns the key prefix of all tables that await purging. */
  public static byte[] purges() {
    return new byte[] {0, 'g'};
  }

  /** Returns the key of a dropped table that is retained. */
  public static byte[] droppedTable(String tenant, String uuid) {
    return join(droppedTables(tenant), uuid.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns the key prefix of a tenant's retained tables. */
  public static byte[] droppedTables(String tenant) {
    return join(droppedTables(), (tenant + "\0").getBytes(StandardCharsets.UTF_8));
  }

  /** Returns the key prefix of the retained tables of all tenants. */
  public static byte[] droppedTables() {
    return new byte[] {0, 'x'};
  }

  /** Returns the key of a dropped view; with an empty UUID, the prefix of a tenant's keys. */
  public static byte[] droppedView(String tenant, String uuid) {
    return join(droppedViews(), (tenant + "\0" + uuid).getBytes(StandardCharsets.UTF_8));
  }

  /** Returns the key prefix of the dropped views of all tenants. */
  public static byte[] droppedViews() {
    return new byte[] {0, 'V'};
  }

  /** Returns the key of an open SQL transaction; with an empty ID, the prefix of a user's keys. */
  public static byte[] sqlTransaction(String tenant, String userId, String id) {
    return owned(sqlTransactions(), tenant, userId, id);
  }

  /** Returns the key prefix of all open SQL transactions. */
  public static byte[] sqlTransactions() {
    return new byte[] {0, 'T'};
  }

  /** Returns the key of the notes of the SQL transaction that has the given key. */
  public static byte[] notesOf(byte[] sqlTransaction) {
    byte[] key = sqlTransaction.clone();
    key[1] = 'N';
    return key;
  }

  /**
   * Returns the key of a session's temporary tables; with an empty ID, the prefix of a user's keys.
   */
  public static byte[] session(String tenant, String userId, String id) {
    return owned(sessions(), tenant, userId, id);
  }

  /** Returns the key prefix of all sessions that have temporary tables. */
  public static byte[] sessions() {
    return new byte[] {0, 'S'};
  }

  /** Returns the key of a folder that is waiting to be deleted. */
  public static byte[] discardedFolder(String location) {
    return join(discardedFolders(), location.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns the key prefix of all folders that are waiting to be deleted. */
  public static byte[] discardedFolders() {
    return new byte[] {0, 'F'};
  }

  private static byte[] owned(byte[] prefix, String tenant, String userId, String id) {
    return join(prefix, (tenant + "\0" + userId + "\0" + id).getBytes(StandardCharsets.UTF_8));
  }

  /** Returns the key that lists a cluster's draining nodes. */
  public static byte[] drain(String cluster) {
    return join(new byte[] {0, 'd'}, cluster.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns the key of the warehouse and cluster settings. */
  public static byte[] warehouseSettings() {
    return new byte[] {0, 's'};
  }

  /** Returns the key that records the restore of a backup into this group. */
  public static byte[] restoreProgress() {
    return new byte[] {0, 'R'};
  }

  static byte[] join(byte[] first, byte[] second) {
    return ByteBuffer.allocate(first.length + second.length).put(first).put(second).array();
  }

  /** Returns the key that records a committed request, for deduplication. */
  public static byte[] request(String tenant, String requestId) {
    byte[] id = (tenant + "\0" + requestId).getBytes(StandardCharsets.UTF_8);
    return ByteBuffer.allocate(2 + id.length).put((byte) 0).put((byte) 'i').put(id).array();
  }

  static byte[] requestByIndex(long index) {
    return ByteBuffer.allocate(10).put((byte) 0).put((byte) 'j').putLong(index).array();
  }

  static byte[] requestsByIndex() {
    return new byte[] {0, 'j'};
  }

  static long requestIndexOf(byte[] key) {
    return ByteBuffer.wrap(key).getLong(2);
  }

  /**
   * Returns whether a key is included in a backup. Tenant data, token hashes and the applied log
   * position are included. Other global keys, such as compute node leases, draining nodes, dropped
   * tables and request IDs, are not.
   */
  public static boolean isBackedUp(byte[] key) {
    return key[0] != 0 || key[1] == APPLIED[1] || key[1] == 'h';
  }

  /** Returns the object that a key stores, or null if {@link ChangeJournal} does not report it. */
  static ChangeJournal.@Nullable Subject subjectOf(byte[] key) {
    if (key.length < 2 || key[0] == 0) {
      if (key.length < 2 || key[1] != droppedTables()[1]) {
        return null;
      }
      List<String> parts = parts(Arrays.copyOfRange(key, 2, key.length));
      return subject(parts.getFirst(), Kind.DROPPED_TABLE, "", parts.getLast());
    }
    List<String> parts = parts(key);
    if (parts.size() < 3 || parts.get(1).length() != 1) {
      return null;
    }
    String tenant = parts.getFirst();
    return switch (parts.get(1).charAt(0)) {
      case PRINCIPAL, ROLE, NAMESPACE -> subject(tenant, Kind.RESOLUTION, "", "");
      case RELATION -> subject(tenant, Kind.RELATION, "", parts.getLast());
      case StreamKeys.TAIL -> subject(tenant, Kind.LOG, "", parts.getLast());
      case StreamKeys.RECORD -> subject(tenant, Kind.RECORD, parts.get(2), parts.getLast());
      default -> null;
    };
  }

  private static ChangeJournal.Subject subject(
      String tenant, Kind kind, String recordKind, String name) {
    return new ChangeJournal.Subject(
        tenant,
        ChangedObject.newBuilder().setKind(kind).setRecordKind(recordKind).setName(name).build());
  }

  static byte[] prefix(String tenant, char kind, String... parts) {
    byte[] key = key(tenant, kind, parts);
    byte[] prefix = Arrays.copyOf(key, key.length + 1);
    prefix[key.length] = SEPARATOR;
    return prefix;
  }

  static byte[] key(String tenant, char kind, String... parts) {
    ByteArrayOutputStream key = new ByteArrayOutputStream(64);
    key.writeBytes(tenant.getBytes(StandardCharsets.UTF_8));
    key.write(SEPARATOR);
    key.write(kind);
    for (String part : parts) {
      key.write(SEPARATOR);
      key.writeBytes(part.getBytes(StandardCharsets.UTF_8));
    }
    return key.toByteArray();
  }

  static List<String> parts(byte[] key) {
    return List.of(new String(key, StandardCharsets.UTF_8).split("\0", -1));
  }

  private static List<String> levelsOf(String path) {
    return List.of(path.split(LEVEL_SEPARATOR, -1));
  }
}
