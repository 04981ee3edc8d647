package dev.weir.storage.iceberg;

import dev.weir.storage.ObjectStore;
import dev.weir.storage.PutCondition;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.function.Predicate;
import org.apache.avro.file.CodecFactory;
import org.apache.avro.file.DataFileConstants;
import org.apache.avro.file.DataFileStream;
import org.apache.avro.file.DataFileWriter;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.generic.GenericRecord;

/**
 * Rewrites the records of an Avro file, preserving everything else: schema, codec, metadata and
 * fields unknown to this version.
 */
final class AvroRewriter {
  private AvroRewriter() {}

  /**
   * Replaces the object if any record changes.
   *
   * @param change may modify a record, and returns whether it did
   * @return the object's resulting size
   */
  static long rewrite(ObjectStore store, String key, Predicate<GenericRecord> change)
      throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    boolean changed = false;
    try (DataFileStream<GenericRecord> old =
            new DataFileStream<>(store.open(key, 0), new GenericDatumReader<GenericRecord>());
        DataFileWriter<GenericRecord> copy =
            new DataFileWriter<>(new GenericDatumWriter<GenericRecord>(old.getSchema()))) {
      for (String name : old.getMetaKeys()) {
        if (!DataFileWriter.isReservedMeta(name)) {
          copy.setMeta(name, old.getMeta(name));
        }
      }
      String codec = old.getMetaString(DataFileConstants.CODEC);
      if (codec != null) {
        copy.setCodec(CodecFactory.fromString(codec));
      }
      copy.create(old.getSchema(), bytes);
      for (GenericRecord each : old) {
        changed |= change.test(each);
        copy.append(each);
      }
    }
    return changed
        ? store.put(key, bytes.toByteArray(), PutCondition.NONE).size()
        : store.head(key).orElseThrow().size();
  }
}
