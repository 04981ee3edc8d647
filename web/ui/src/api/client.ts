import { STRINGS_AND_NUMBERS, stringify } from './exactJson.ts';
import type { Detail, Operations } from './schema.ts';

/** An error response from the server, or a failure to reach the server. */
export class WeirError extends Error {
  readonly code: Detail['code'];
  readonly status: number;
  readonly hint: string | null;
  readonly line: number | null;
  readonly column: number | null;
  readonly length: number | null;
  readonly queryId: string | null;

  constructor(status: number, detail: Partial<Detail> & { message: string }) {
    super(detail.message);
    this.name = 'WeirError';
    this.status = status;
    this.code = detail.code ?? 'UNAVAILABLE';
    this.hint = detail.hint ?? null;
    this.line = detail.line ?? null;
    this.column = detail.column ?? null;
    this.length = detail.length ?? null;
    this.queryId = detail.queryId ?? null;
  }
}

const BASE = '/api/v1';
const signOutListeners = new Set<() => void>();
let guestToken: string | null = null;

/** Authenticates all later requests with this guest token, even if the browser has a session. */
export const setGuestToken = (token: string) => {
  guestToken = token;
};

/** Calls `listener` on every 401 response. Returns a function that unsubscribes. */
export function onSignedOut(listener: () => void): () => void {
  signOutListeners.add(listener);
  return () => {
    signOutListeners.delete(listener);
  };
}

async function toError(response: Response): Promise<WeirError> {
  const text = await response.text();
  try {
    const detail = (JSON.parse(text) as { error?: Detail }).error;
    if (detail?.message) return new WeirError(response.status, detail);
  } catch {
    // The body is not a Weir error (a proxy's error page, for example): report only the status.
  }
  return new WeirError(response.status, {
    message: `The server returned HTTP ${response.status}.`,
    hint: 'Try again. If the error persists, check the server log.',
  });
}

const unreachable = () =>
  new WeirError(0, {
    message: 'The server cannot be reached.',
    hint: 'Check that Weir is running, then try again.',
  });

/** Returns the JSON body of a response, or throws a `WeirError`. */
async function read(response: Response): Promise<unknown> {
  if (response.ok) return parse(await response.text());
  const error = await toError(response);
  if (response.status === 401) for (const listener of signOutListeners) listener();
  throw error;
}

type Values = Record<string, string | number | undefined>;

/** Builds a request URL from a path template and query parameters. Omits undefined query values. */
export function apiUrl(template: string, path: Values = {}, query: Values = {}): string {
  const filled = template.replace(/\{(\w+)\}/g, (_, name: string) => encodeURIComponent(String(path[name])));
  const pairs = Object.entries(query).filter(([, value]) => value !== undefined);
  const search = new URLSearchParams(pairs.map(([key, value]) => [key, String(value)])).toString();
  return `${BASE}${filled}${search ? `?${search}` : ''}`;
}

/** `T` without its properties of type `undefined`. */
type Defined<T> = { [K in keyof T as T[K] extends undefined ? never : K]: T[K] };
type Arguments<K extends keyof Operations> = Defined<Pick<Operations[K], 'path' | 'body'>> & {
  query?: Operations[K]['query'];
  signal?: AbortSignal | undefined;
  /**
   * The resource version that the caller last read, or 0 to create the resource. If the stored version
   * differs, the write fails with COMMIT_CONFLICT.
   */
  version?: number | undefined;
  /** Whether the request continues after the page is unloaded. */
  keepalive?: boolean;
};

interface AnyArguments {
  path?: Values;
  query?: Values;
  body?: unknown;
  signal?: AbortSignal;
  version?: number;
  keepalive?: boolean;
}

/** Calls a REST operation and returns the JSON response, or throws a `WeirError`. */
export async function call<K extends keyof Operations>(
  operation: K,
  args: Arguments<K>,
): Promise<Operations[K]['response']> {
  // The Accept header is explicit because query rows are also available as Arrow.
  return (await read(await send(operation, args, 'application/json'))) as Operations[K]['response'];
}

/** Like `call`, for an operation that returns a file. */
export async function callForFile<K extends keyof Operations>(
  operation: K,
  args: Arguments<K>,
): Promise<Blob> {
  const response = await send(operation, args, '*/*');
  if (!response.ok) await read(response);
  return response.blob();
}

async function send(operation: string, args: object, accept: string): Promise<Response> {
  const { path, query, body, signal, version, keepalive } = args as AnyArguments;
  const [method = 'GET', template = ''] = operation.split(' ');
  const init: RequestInit = { method, headers: { Accept: accept } };
  if (guestToken) init.headers = { ...init.headers, Authorization: `Bearer ${guestToken}` };
  if (signal) init.signal = signal;
  if (keepalive) init.keepalive = true;
  if (version !== undefined) init.headers = { ...init.headers, 'If-Match': String(version) };
  if (body !== undefined) {
    init.body = stringify(body);
    init.headers = { ...init.headers, 'Content-Type': 'application/json' };
  }
  try {
    return await fetch(apiUrl(template, path, query), init);
  } catch (cause) {
    if (signal?.aborted) throw cause;
    throw unreachable();
  }
}

/** Reads the first bytes of a file. Throws a `WeirError` if it changed since selection or is a directory. */
export async function firstBytes(file: Blob, count: number): Promise<Uint8Array> {
  try {
    return new Uint8Array(await file.slice(0, count).arrayBuffer());
  } catch {
    throw new WeirError(400, {
      code: 'BAD_INPUT_FILE',
      message: 'The file cannot be read: it changed after it was selected, or it is a folder.',
      hint: 'Select the file again.',
    });
  }
}

interface UploadOptions {
  signal?: AbortSignal | undefined;
  /** Receives the number of bytes uploaded so far. */
  onSent?: ((bytes: number) => void) | undefined;
}

/** Uploads a file as the request body. Uses XMLHttpRequest because `fetch` reports no upload progress. */
export function sendFile(url: string, file: Blob, { signal, onSent }: UploadOptions = {}): Promise<unknown> {
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted();
    const request = new XMLHttpRequest();
    request.open('POST', url);
    request.setRequestHeader('Accept', 'application/json');
    request.setRequestHeader('Content-Type', 'application/octet-stream');
    request.upload.onprogress = ({ loaded }) => onSent?.(loaded);
    request.onload = () => resolve(read(new Response(request.responseText, { status: request.status })));
    request.onabort = () => reject(signal?.reason);
    // The browser reports a network error and an unreadable file in the same way. Read one byte of the file
    // to tell them apart.
    request.onerror = () => firstBytes(file, 1).then(() => reject(unreachable()), reject);
    signal?.addEventListener('abort', () => request.abort(), { once: true });
    request.send(file);
  });
}

const LONG_INTEGER = /\d{16,}/;

/** Parses JSON, keeping integers that a double cannot represent (snapshot IDs) as strings. */
export function parse(text: string): unknown {
  if (!text) return undefined;
  if (!LONG_INTEGER.test(text)) return JSON.parse(text);
  const quoted = text.replace(STRINGS_AND_NUMBERS, (token) =>
    /^-?\d{16,}$/.test(token) && !Number.isSafeInteger(Number(token)) ? `"${token}"` : token,
  );
  return JSON.parse(quoted);
}
