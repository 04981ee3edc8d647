package dev.weir.meta.service;

import com.google.protobuf.ByteString;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.meta.raft.MetaLog;
import dev.weir.meta.state.RecordParser;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.StateStore;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.v1.Applied;
import dev.weir.meta.state.v1.Mutation;
import dev.weir.meta.state.v1.Transaction;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;

/**
 * Serializes a group's state, including access control and table pointers, so that a new group can
 * start from it. Group-specific state, such as compute node leases and request IDs, is left out.
 * Stateless.
 */
public final class StateBackup {
  private static final int PAGE = 1_000;

  /**
   * Target size of a restore transaction. It leaves room for one more mutation of any valid size.
   */
  private static final int TRANSACTION_BYTES = 64 * 1024;

  private StateBackup() {}

  /** Serializes the state at the view's log position. */
  public static byte[] of(StateView state) {
    ByteArrayOutputStream copy = new ByteArrayOutputStream();
    byte[] after = {};
    List<StateView.Entry> page;
    do {
      page = state.scan(new byte[0], after, PAGE);
      for (StateView.Entry entry : page) {
        if (StateKeys.isBackedUp(entry.key())) {
          write(entry.key(), entry.value().value(), copy);
        } else if (Arrays.equals(entry.key(), StateKeys.warehouseSettings())) {
          SettingsStore.selectForBackup(
                  RecordParser.parse(entry.value().value(), WarehouseSettings.parser()))
              .ifPresent(clusters -> write(entry.key(), clusters.toByteArray(), copy));
        }
        after = entry.key();
      }
    } while (page.size() == PAGE);
    return copy.toByteArray();
  }

  private static void write(byte[] key, byte[] value, ByteArrayOutputStream copy) {
    try {
      Mutation.newBuilder()
          .setKey(ByteString.copyFrom(key))
          .setPut(ByteString.copyFrom(value))
          .build()
          .writeDelimitedTo(copy);
    } catch (IOException e) {
      throw new IllegalStateException(e); // Writing to memory cannot fail.
    }
  }

  /**
   * Writes a backup into the log of a new group. An interrupted restore can be repeated.
   *
   * @throws WeirException DATA_FOLDER_UNUSABLE if a later release created the backup
   */
  public static void restore(MetaLog log, InputStream copy) throws IOException {
    Transaction.Builder next = Transaction.newBuilder();
    int bytes = 0;
    WarehouseSettings settings = null;
    for (Mutation each = Mutation.parseDelimitedFrom(copy);
        each != null;
        each = Mutation.parseDelimitedFrom(copy)) {
      if (Arrays.equals(each.getKey().toByteArray(), StateKeys.APPLIED)) {
        requireLayout(Applied.parseFrom(each.getPut()).getLayout());
        continue;
      }
      if (Arrays.equals(each.getKey().toByteArray(), StateKeys.warehouseSettings())) {
        settings = WarehouseSettings.parseFrom(each.getPut());
        continue;
      }
      if (bytes + each.getSerializedSize() > TRANSACTION_BYTES && bytes > 0) {
        write(log, next);
        next.clearMutations();
        bytes = 0;
      }
      next.addMutations(each);
      bytes += each.getSerializedSize();
    }
    write(log, next);
    // Grants are bound to the restored users and roles, whose keys sort after the settings.
    if (settings != null) {
      new SettingsStore(log).restore(settings);
    }
  }

  private static void write(MetaLog log, Transaction.Builder transaction) {
    log.write(
        transaction
            .setRequestId(UUID.randomUUID().toString())
            .setProposedMillis(System.currentTimeMillis())
            .build());
  }

  /**
   * Checks the storage format of a backup.
   *
   * @throws WeirException DATA_FOLDER_UNUSABLE if a later release created the backup
   */
  public static void requireLayout(int layout) {
    if (layout > StateStore.LAYOUT) {
      throw new WeirException(
          ErrorCode.DATA_FOLDER_UNUSABLE,
          "the catalog in the backup was written by a later release",
          "Restore the backup with the Weir release that created it, or a later release.");
    }
  }
}
