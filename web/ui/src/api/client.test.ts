import { afterEach, describe, expect, it, vi } from 'vitest';
import { apiUrl, call, onSignedOut, parse, WeirError } from './client.ts';

const respondWith = (status: number, body: string) =>
  vi.stubGlobal('fetch', async () => new Response(body, { status }));

afterEach(() => vi.unstubAllGlobals());

describe('apiUrl', () => {
  it('should encode path parameters and omit undefined query parameters', () => {
    expect(
      apiUrl(
        '/catalog/{namespace}/{table}',
        { namespace: 'a/b', table: 'ü' },
        { limit: 5, snapshot: undefined },
      ),
    ).toBe('/api/v1/catalog/a%2Fb/%C3%BC?limit=5');
  });
});

describe('call', () => {
  it('should expose the details of an error response', async () => {
    respondWith(
      404,
      '{"error":{"code":"TABLE_NOT_FOUND","message":"No table x.","hint":"Did you mean y?","line":2,"column":6,"length":1}}',
    );
    const error = await call('GET /home', {}).catch((e: unknown) => e);
    expect(error).toBeInstanceOf(WeirError);
    expect(error).toMatchObject({
      code: 'TABLE_NOT_FOUND',
      status: 404,
      hint: 'Did you mean y?',
      line: 2,
      column: 6,
    });
  });

  it('should request JSON, since rows are also available as Arrow', async () => {
    const fetched = vi.fn(async () => new Response('{}'));
    vi.stubGlobal('fetch', fetched);
    await call('GET /home', {});
    expect(fetched).toHaveBeenCalledWith('/api/v1/home', {
      method: 'GET',
      headers: { Accept: 'application/json' },
    });
  });

  it('should report a response that is not a Weir error', async () => {
    respondWith(502, '<html>Bad gateway</html>');
    await expect(call('GET /home', {})).rejects.toMatchObject({
      status: 502,
      message: 'The server returned HTTP 502.',
    });
  });

  it('should notify listeners of a 401', async () => {
    const reported = vi.fn();
    const stop = onSignedOut(reported);
    respondWith(401, '{"error":{"code":"UNAUTHENTICATED","message":"No token."}}');
    await call('GET /home', {}).catch(() => {});
    stop();
    expect(reported).toHaveBeenCalledOnce();
  });
});

describe('parse', () => {
  it('should parse unsafe integers as strings, and other values normally', () => {
    const text =
      '{"snapshotId":7712345678901234567,"n":5,"micros":1763737200000000,"f":0.12345678901234567,"s":"\\"id\\": 7712345678901234567"}';
    expect(parse(text)).toEqual({
      snapshotId: '7712345678901234567',
      n: 5,
      micros: 1763737200000000,
      f: 0.12345678901234566,
      s: '"id": 7712345678901234567',
    });
  });
});
