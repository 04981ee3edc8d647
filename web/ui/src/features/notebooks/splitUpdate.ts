import { writeVarUint } from 'lib0/encoding';
import * as Y from 'yjs';

type Struct = ReturnType<typeof Y.decodeUpdate>['structs'][number];

/** Encodes consecutive Yjs structs of one client as an update that contains no deletions. */
function updateOf(structs: Struct[]): Uint8Array {
  const encoder = new Y.UpdateEncoderV1();
  const { client, clock } = (structs[0] as Struct).id;
  for (const number of [1, structs.length, client, clock]) writeVarUint(encoder.restEncoder, number);
  for (const struct of structs) struct.write(encoder, 0);
  writeVarUint(encoder.restEncoder, 0);
  return encoder.toUint8Array();
}

/**
 * Splits a Yjs update into smaller updates with the same combined effect. A part exceeds `bytesMax` only if
 * it cannot be split: it is a single large insertion, or the last part, which holds all deletions.
 */
export function splitUpdate(update: Uint8Array, bytesMax: number): Uint8Array[] {
  if (update.length <= bytesMax) return [update];
  const parts: Uint8Array[] = [];
  const ends = new Map<number, number>();
  let run: Struct[] = [];
  let bytes = 0;
  const flush = () => {
    if (run.length > 0) parts.push(updateOf(run));
    run = [];
    bytes = 0;
  };
  for (const struct of Y.decodeUpdate(update).structs) {
    if (struct instanceof Y.Skip) continue;
    const { client, clock } = struct.id;
    const size = updateOf([struct]).length;
    if (run[0]?.id.client !== client || ends.get(client) !== clock || bytes + size > bytesMax) flush();
    run.push(struct);
    bytes += size;
    ends.set(client, clock + struct.length);
  }
  flush();
  return [...parts, Y.diffUpdate(update, Y.encodeStateVector(ends))];
}
