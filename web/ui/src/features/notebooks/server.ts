/// <reference lib="es2026.typedarrays" />

import './polyfills.ts';
import * as Y from 'yjs';
import type { NotebookSpec } from '../../api/types.ts';
import { NotebookDocument } from './document.ts';
import { normalize } from './notebook.ts';

/** Binary data in Base64, because the Java server exchanges only JSON with this script. */
type Bytes = string;

declare global {
  /**
   * The API for the Java server, which runs this script without a browser. Specs are passed as JSON strings.
   */
  var weirNotebook: typeof functions;
}

/** Open documents by ID, cached because decoding a document for every edit is too slow. */
const documents = new Map<string, NotebookDocument>();

function apply({ doc }: NotebookDocument, updates: Bytes[]) {
  doc.transact(() => {
    for (const update of updates) Y.applyUpdate(doc, Uint8Array.fromBase64(update));
  });
}

function documentOf(updates: Bytes[]): NotebookDocument {
  const document = new NotebookDocument(new Y.Doc());
  apply(document, updates);
  return document;
}

function get(id: string): NotebookDocument {
  const document = documents.get(id);
  if (!document) throw new Error(`no document ${id}`);
  return document;
}

/** Runs `change` and returns the resulting Yjs update; null if nothing changed. */
function write({ doc }: NotebookDocument, change: () => void): Bytes | null {
  const updates: Uint8Array[] = [];
  const collect = (update: Uint8Array) => updates.push(update);
  doc.on('update', collect);
  change();
  doc.off('update', collect);
  return updates.length > 0 ? Y.mergeUpdates(updates).toBase64() : null;
}

const stateOf = ({ doc }: NotebookDocument): Bytes => Y.encodeStateAsUpdate(doc).toBase64();

const functions = {
  /** Creates a document from a spec and returns its state. */
  begin(spec: string): Bytes {
    const document = documentOf([]);
    document.write(JSON.parse(spec) as NotebookSpec);
    return stateOf(document);
  },

  /** Returns whether the bytes are a valid Yjs update. */
  isValid(update: Bytes): boolean {
    try {
      Y.decodeUpdate(Uint8Array.fromBase64(update));
      return true;
    } catch {
      return false;
    }
  },

  hold(id: string, updates: Bytes[]) {
    documents.set(id, documentOf(updates));
  },

  add(id: string, updates: Bytes[]) {
    apply(get(id), updates);
  },

  forget(id: string) {
    documents.delete(id);
  },

  /**
   * Returns the spec of a cached document, and the update that resolves conflicts of concurrent edits, if
   * any.
   */
  read(id: string) {
    const document = get(id);
    const resolvingEdit = document.isSettled()
      ? null
      : write(document, () => document.write(document.read()));
    return { resolvingEdit, spec: JSON.stringify(normalize(document.read())) };
  },

  /** Returns the state of a cached document as one compact update. */
  state: (id: string) => stateOf(get(id)),

  /** Applies a spec that was saved outside the live session. Returns the update and the new state. */
  change(updates: Bytes[], spec: string) {
    const document = documentOf(updates);
    const edit = write(document, () => document.write(normalize(JSON.parse(spec) as NotebookSpec)));
    return { edit, state: stateOf(document) };
  },
};

globalThis.weirNotebook = functions;
