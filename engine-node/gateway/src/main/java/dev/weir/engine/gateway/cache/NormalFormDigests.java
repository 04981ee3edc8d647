package dev.weir.engine.gateway.cache;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.contracts.hash.Sha256;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.resolve.Pin;
import dev.weir.engine.analyzer.resolve.RelationName;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.Schema;

/**
 * Computes the digest of a statement's {@link NormalForm}. Walking the syntax tree would be the
 * largest cost of a cache hit, so the last digest is retained for as long as the parsed statement.
 * Thread-safe.
 */
final class NormalFormDigests {
  /**
   * All inputs of the normal form besides the statement.
   *
   * @param schemas compared by identity
   */
  private record Inputs(
      String namespace,
      Pin defaultPin,
      Map<RelationName, RelationName> spellings,
      List<Schema> schemas,
      int relations) {}

  private record Digest(Inputs inputs, String text) {}

  private static final Cache<ParsedStatement, Digest> LAST =
      Caffeine.newBuilder().weakKeys().executor(Runnable::run).build();

  private NormalFormDigests() {}

  /** Returns the SHA-256 digest of {@link NormalForm#of}. */
  static String of(ParsedStatement statement, String namespace, Resolution resolution) {
    if (!resolution.temporary().isEmpty()) {
      // The names mean other tables in this session.
      return digest(NormalForm.of(statement, namespace, resolution));
    }
    Inputs inputs =
        new Inputs(
            namespace,
            resolution.defaultPin(),
            resolution.spellings(),
            resolution.tables().stream().map(ResolvedTable::schema).toList(),
            resolution.relations().size());
    Digest last = LAST.getIfPresent(statement);
    if (last == null || !last.inputs().equals(inputs)) {
      last = new Digest(inputs, digest(NormalForm.of(statement, namespace, resolution)));
      LAST.put(statement, last);
    }
    return last.text();
  }

  /** Hashes the UTF-16 code units, because encoding would replace unpaired surrogates. */
  private static String digest(String form) {
    ByteBuffer bytes = ByteBuffer.allocate(Character.BYTES * form.length());
    bytes.asCharBuffer().put(form);
    return HexFormat.of().formatHex(Sha256.newDigest().digest(bytes.array()));
  }
}
