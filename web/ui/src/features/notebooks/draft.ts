import {
  Awareness,
  applyAwarenessUpdate,
  encodeAwarenessUpdate,
  modifyAwarenessUpdate,
} from 'y-protocols/awareness';
import * as Y from 'yjs';
import { WeirError } from '../../api/client.ts';
import type { CellProgress, ErrorDetail, NotebookSpec } from '../../api/types.ts';
import { NotebookDocument } from './document.ts';
import { merge } from './merge.ts';
import { lookOf, othersIn, type Person } from './people.ts';
import { splitUpdate } from './splitUpdate.ts';

const RETRY_MILLIS = 200;
const RETRY_MILLIS_MAX = 5000;
const KEEP_MILLIS = 500;
const TELL_MILLIS = 100;
/** The server closes the socket on a larger message. */
const EDIT_BYTES_MAX = 1 << 20;

/** Transaction origins: updates from the server, and local steps that can be undone. */
const SERVER = 'server';
const STEP = 'step';

/** Changes that were still unsaved when the page was closed. */
export interface Unsaved {
  /** The ID of the edited document. It changes when the server recreates the notebook's document. */
  document: string;
  /** The Yjs update, in base64. */
  edit: string;
  base: NotebookSpec;
  spec: NotebookSpec;
}

/** The environment of a draft: its connection, storage and event handlers. */
export interface Surroundings {
  /** Opens the WebSocket for live editing. */
  connect: () => WebSocket;
  /** Loads the unsaved changes that are stored in this browser. */
  kept: () => Unsaved | null;
  /** Stores unsaved changes in this browser, or clears them if null. Returns false if the storage is full. */
  keep: (unsaved: Unsaved | null) => boolean;
  /** Receives the ID of each cell by name, before the page is notified of a change. */
  identified: (ids: Map<string, string>) => void;
  /** Called when the Notebook resource has been saved. */
  stored: () => void;
  /** Called with the progress of a cell that any user runs. */
  ran: (run: CellProgress) => void;
  /** Called when the comments have changed. */
  commented: () => void;
  /** Called after reconnecting, because events were missed while offline. */
  missed: () => void;
}

/** An immutable snapshot of the draft for rendering. */
export interface View {
  /** Null until the server has sent the shared document. */
  spec: NotebookSpec | null;
  editable: boolean;
  online: boolean;
  saving: boolean;
  /** Whether the browser had no room for the unsaved changes. */
  storageFull: boolean;
  savedAt: number | null;
  /** The reason why saving failed. */
  error: unknown;
  /** Messages about merge conflicts with other users' changes. */
  notes: string[];
  /** Other users who have the notebook open. */
  people: Person[];
  undo: (() => void) | null;
  redo: (() => void) | null;
}

type Message =
  | { type: 'joined'; document: string; editable: boolean; parts: number }
  | { type: 'presence'; name: string; state: string }
  | { type: 'stored'; error?: ErrorDetail }
  | { type: 'run'; run: CellProgress }
  | { type: 'error'; error: ErrorDetail }
  | { type: 'hello' | 'saved' | 'comments' };

const toText = (bytes: Uint8Array) => {
  let text = '';
  for (const byte of bytes) text += String.fromCharCode(byte);
  return btoa(text);
};
const toBytes = (text: string) => Uint8Array.from(atob(text), (letter) => letter.charCodeAt(0));

/**
 * The editing session of a notebook: a Yjs document that is synchronized with the server. One update is in
 * flight at a time; edits made in the meantime are sent with the next.
 */
export class Draft {
  #slug: string;
  #name: string;
  #surroundings: Surroundings;
  #id = '';
  #document = new NotebookDocument(new Y.Doc());
  #undoing = new Y.UndoManager(this.#document.parts);
  awareness = new Awareness(this.#document.doc);
  /** The spec as of the last time that all changes were saved. */
  #base: NotebookSpec | null = null;
  #waiting: Uint8Array[] = [];
  #sent: Uint8Array | null = null;
  #socket: WebSocket | null = null;
  #joining: { id: string; editable: boolean; count: number; parts: Uint8Array[] } | null = null;
  #failures = 0;
  /** The server's reason for rejecting the current document as a Notebook resource. */
  #refused: WeirError | null = null;
  #timers = new Map<string, ReturnType<typeof setTimeout>>();
  #listeners = new Set<() => void>();
  #view: View = {
    spec: null,
    editable: false,
    online: false,
    saving: false,
    storageFull: false,
    savedAt: null,
    error: null,
    notes: [],
    people: [],
    undo: null,
    redo: null,
  };

  constructor(slug: string, name: string, surroundings: Surroundings) {
    this.#slug = slug;
    this.#name = name;
    this.#surroundings = surroundings;
  }

  subscribe = (listener: () => void) => {
    this.#listeners.add(listener);
    return () => {
      this.#listeners.delete(listener);
    };
  };

  read = () => this.#view;

  isSaved = () => this.#waiting.length === 0 && !this.#sent;

  /** Connects, and reconnects with backoff until `close` is called. */
  open = () => {
    const socket = this.#surroundings.connect();
    this.#socket = socket;
    socket.binaryType = 'arraybuffer';
    socket.onopen = () => socket.send(JSON.stringify({ type: 'join', notebook: this.#slug }));
    socket.onmessage = ({ data }: MessageEvent<string | ArrayBuffer>) => {
      if (socket !== this.#socket) return;
      if (typeof data === 'string') this.#hear(JSON.parse(data) as Message);
      else this.#take(new Uint8Array(data));
    };
    socket.onclose = () => {
      if (socket === this.#socket) this.#lost();
    };
  };

  close = () => {
    this.#keepNow();
    // Reopening starts from the server's state plus the changes stored in the browser.
    this.#waiting = [];
    this.#sent = null;
    this.awareness.setLocalState(null);
    this.#tellNow();
    this.awareness.destroy();
    this.#id = '';
    for (const timer of this.#timers.values()) clearTimeout(timer);
    this.#timers.clear();
    const socket = this.#socket;
    this.#socket = null;
    socket?.close();
  };

  /** Applies a change. Consecutive `typed` changes form one undo step until the user pauses. */
  change = (next: NotebookSpec, typed = false) => {
    if (!this.#view.editable || next === this.#view.spec) return;
    if (!typed) this.#undoing.stopCapturing();
    this.#document.write(next, STEP);
    if (!typed) this.#undoing.stopCapturing();
  };

  /** Returns the shared text of a cell, for an editor to bind to. */
  textOf = (cell: string) => this.#document.textOf(cell);

  get undoing() {
    return this.#undoing;
  }

  /** Broadcasts which cell has the focus on this page. */
  at = (cell: string | null) => {
    if (this.awareness.getLocalState()?.cell !== cell) this.awareness.setLocalStateField('cell', cell);
  };

  forgetNotes = () => this.#show({ notes: [] });

  /** Reconnects immediately to retry after an error. */
  retry = () => {
    this.#failures = 0;
    this.#socket?.close();
    if (this.#timers.has('open')) this.#later('open', 0, this.open);
  };

  #show(part: Partial<View>) {
    if (part.spec) this.#surroundings.identified(this.#document.cellIds());
    const { undoStack, redoStack } = this.#undoing;
    this.#view = {
      ...this.#view,
      ...part,
      saving: !this.isSaved(),
      undo: undoStack.length > 0 ? this.#undo : null,
      redo: redoStack.length > 0 ? this.#redo : null,
    };
    for (const listener of this.#listeners) listener();
  }

  #undo = () => void this.#undoing.undo();
  #redo = () => void this.#undoing.redo();

  #later(what: string, millis: number, run: () => void) {
    clearTimeout(this.#timers.get(what));
    const timer = setTimeout(() => {
      this.#timers.delete(what);
      run();
    }, millis);
    this.#timers.set(what, timer);
  }

  #hear(message: Message) {
    if (message.type === 'joined') {
      const { document, editable, parts } = message;
      this.#joining = { id: document, editable, count: parts, parts: [] };
      if (parts === 0) this.#show({ online: true, editable: false });
    } else if (message.type === 'saved') {
      this.#sent = null;
      this.#failures = 0;
      if (this.isSaved()) this.#allSaved();
      this.#send();
    } else if (message.type === 'presence') {
      const look = lookOf(message.name);
      const state = modifyAwarenessUpdate(toBytes(message.state), (said) => said && { ...said, user: look });
      applyAwarenessUpdate(this.awareness, state, SERVER);
    } else if (message.type === 'stored') {
      this.#refused = message.error ? new WeirError(400, message.error) : null;
      this.#show({ error: this.#refused });
      this.#surroundings.stored();
    } else if (message.type === 'run') {
      this.#surroundings.ran(message.run);
    } else if (message.type === 'comments') {
      this.#surroundings.commented();
    } else if (message.type === 'error') {
      this.#show({ error: new WeirError(400, message.error) });
      // Reconnect, which resends the rejected update together with later edits.
      this.#socket?.close();
    }
  }

  #take(bytes: Uint8Array) {
    const joining = this.#joining;
    if (!joining) {
      Y.applyUpdate(this.#document.doc, bytes, SERVER);
      return;
    }
    joining.parts.push(bytes);
    if (joining.parts.length < joining.count) return;
    this.#joining = null;
    this.#joined(joining.id, joining.editable, Y.mergeUpdates(joining.parts));
  }

  #joined(id: string, editable: boolean, state: Uint8Array) {
    const unsaved =
      this.#id === id ? null : (this.#unsaved() ?? (editable ? this.#surroundings.kept() : null));
    if (this.#id === id) this.#surroundings.missed();
    else this.#begin(id);
    const { doc } = this.#document;
    Y.applyUpdate(doc, state, SERVER);
    const theirs = this.#document.read();
    this.#base ??= theirs;
    this.#show({ spec: theirs, editable, online: true });
    if (unsaved?.document === id) Y.applyUpdate(doc, toBytes(unsaved.edit), 'kept');
    else if (unsaved) {
      const { spec, notes } = merge(unsaved.base, unsaved.spec, theirs);
      this.#document.write(spec, STEP);
      this.#show({ notes });
    } else if (editable) this.#offer(state);
    if (this.isSaved()) {
      this.#failures = 0;
      this.#surroundings.keep(null);
      this.#show({ error: null });
    }
    this.awareness.setLocalState({ ...this.awareness.getLocalState(), user: lookOf(this.#name) });
    this.#send();
  }

  /** Queues the updates that the server is missing. */
  #offer(state: Uint8Array) {
    const has = Y.encodeStateVectorFromUpdate(state);
    const clocks = Y.decodeStateVector(has);
    const { doc } = this.#document;
    const own = [...Y.decodeStateVector(Y.encodeStateVector(doc))];
    const lacks = !this.isSaved() || own.some(([client, clock]) => (clocks.get(client) ?? 0) < clock);
    this.#sent = null;
    this.#waiting = lacks ? [Y.encodeStateAsUpdate(doc, has)] : [];
  }

  /** Starts a new document: on the first join, or after the server has recreated it. */
  #begin(id: string) {
    const doc = new Y.Doc();
    this.awareness.destroy();
    this.#undoing.destroy();
    this.#id = id;
    this.#document = new NotebookDocument(doc);
    this.#base = null;
    this.#waiting = [];
    this.#sent = null;
    this.#undoing = new Y.UndoManager(this.#document.parts, { trackedOrigins: new Set([STEP]) });
    for (const event of ['stack-item-added', 'stack-item-popped'] as const) {
      this.#undoing.on(event, () => this.#show({}));
    }
    doc.on('update', (update: Uint8Array, origin: unknown) => {
      if (origin !== SERVER) {
        this.#waiting.push(update);
        this.#send();
        if (!this.#view.online) this.#later('keep', KEEP_MILLIS, this.#keepNow);
      }
      this.#show({ spec: this.#document.read() });
    });
    this.awareness = new Awareness(doc);
    this.awareness.on('update', ({ added }: { added: number[] }, origin: unknown) => {
      // Also broadcast when a user joins, because that user has not seen this page's presence yet.
      if (origin === 'local' || added.length > 0) this.#later('tell', TELL_MILLIS, this.#tellNow);
    });
    this.awareness.on('change', () => this.#show({ people: othersIn(this.awareness) }));
  }

  #tellNow = () => {
    const { clientID, meta } = this.awareness;
    if (!this.#view.online || !this.#id || !meta.has(clientID)) return;
    if (this.#sent) {
      // The server handles messages in order, so let a pending edit go before the cursor position.
      this.#later('tell', TELL_MILLIS, this.#tellNow);
      return;
    }
    const state = toText(encodeAwarenessUpdate(this.awareness, [clientID]));
    this.#socket?.send(JSON.stringify({ type: 'presence', state }));
  };

  #send() {
    if (!this.#view.online || this.#sent || this.#waiting.length === 0) return;
    const parts = splitUpdate(Y.mergeUpdates(this.#waiting), EDIT_BYTES_MAX);
    if (parts.some((part) => part.length > EDIT_BYTES_MAX)) {
      const message = 'A single change is larger than 1 MB and cannot be saved.';
      const hint = 'Download the notebook from its menu, shorten the cell and import it as a new notebook.';
      this.#show({ error: new WeirError(413, { code: 'BODY_TOO_LARGE', message, hint }) });
      return;
    }
    this.#sent = parts[0] as Uint8Array;
    this.#waiting = parts.slice(1);
    this.#socket?.send(this.#sent as Uint8Array<ArrayBuffer>);
  }

  #allSaved() {
    this.#base = this.#view.spec;
    this.#surroundings.keep(null);
    this.#show({ savedAt: Date.now(), storageFull: false, error: this.#refused });
  }

  #unsaved(): Unsaved | null {
    const { spec } = this.#view;
    if (this.isSaved() || !spec) return null;
    const edits = this.#sent ? [this.#sent, ...this.#waiting] : this.#waiting;
    return { document: this.#id, edit: toText(Y.mergeUpdates(edits)), base: this.#base ?? spec, spec };
  }

  #keepNow = () => {
    const unsaved = this.#unsaved();
    if (unsaved) this.#show({ storageFull: !this.#surroundings.keep(unsaved) });
  };

  #lost() {
    this.#joining = null;
    if (this.#sent) this.#waiting.unshift(this.#sent);
    this.#sent = null;
    this.#keepNow();
    this.#show({ online: false, people: [] });
    this.#later('open', Math.min(RETRY_MILLIS * 2 ** this.#failures, RETRY_MILLIS_MAX), this.open);
    this.#failures++;
  }
}
