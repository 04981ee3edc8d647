// An OpenID Connect provider for tests; see TestingIdentityProvider. It accepts any password.
//   ADDRESS, PORT  where to listen (default: a free loopback port, which is printed)
//   ISSUER         the issuer URL (default: the listening address)
//   KEY_STORE      a PKCS #12 file with the password "secret"; adds an HTTPS port, which becomes the issuer
import { createPrivateKey, generateKeyPairSync, randomUUID, sign } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import { json, text } from 'node:stream/consumers';
import Provider from 'oidc-provider';

const { ADDRESS = '127.0.0.1', PORT = '0', ISSUER, KEY_STORE } = process.env;
const users = new Map();
let available = true;
let key;
let provider;
let handleProtocol;

function startWithNewKey(issuer) {
  // A generated KeyObject shares a mutex with its job. Node.js 20 deadlocks if it collects that job during an export.
  const { privateKey: pem } = generateKeyPairSync('rsa', {
    modulusLength: 2048,
    publicKeyEncoding: { type: 'spki', format: 'pem' },
    privateKeyEncoding: { type: 'pkcs8', format: 'pem' },
  });
  key = { id: randomUUID(), privateKey: createPrivateKey(pem) };
  provider = new Provider(issuer, {
    clients: ['weir', 'other'].map((id) => ({
      client_id: id,
      client_secret: 'client-secret',
      grant_types: ['authorization_code', 'refresh_token'],
      redirect_uris: ['http://127.0.0.1/callback'],
    })),
    jwks: { keys: [{ ...key.privateKey.export({ format: 'jwk' }), kid: key.id, use: 'sig' }] },
    cookies: { keys: ['tests'] },
    claims: {
      profile: ['name', 'preferred_username'],
      email: ['email', 'email_verified'],
      groups: ['groups', 'realm_access'],
    },
    pkce: { required: () => true },
    ttl: { AccessToken: 3600, Grant: 3600, IdToken: 3600, Interaction: 3600, RefreshToken: 3600, Session: 3600 },
    rotateRefreshToken: true,
    findAccount: (_, sub) =>
      users.get(sub)?.blocked ? undefined : { accountId: sub, claims: () => ({ sub, ...users.get(sub) }) },
    extraTokenClaims: (_, token) => (token.resourceServer ? users.get(token.accountId) : undefined),
    features: {
      devInteractions: { enabled: false },
      introspection: { enabled: true, allowedPolicy: () => true },
      // A request for the resource urn:AUDIENCE gives a JWT. Other access tokens are opaque.
      resourceIndicators: {
        useGrantedResource: () => true,
        getResourceServerInfo: (_, resource) => ({
          audience: resource.replace('urn:', ''),
          scope: 'api',
          accessTokenFormat: 'jwt',
        }),
      },
    },
  });
  // Weir's addresses are not known before a test starts it.
  provider.Client.prototype.redirectUriAllowed = (uri) => uri.endsWith('/callback');
  handleProtocol = provider.callback();
}

async function interact(request, response) {
  const { params } = await provider.interactionDetails(request, response);
  if (request.method === 'GET') {
    response.setHeader('Content-Type', 'text/html');
    response.end('<form method="post"><input name="username" aria-label="Username"><button>Continue</button></form>');
    return;
  }
  const accountId = new URLSearchParams(await text(request)).get('username');
  let result = { error: 'access_denied', error_description: 'the account is unknown' };
  if (users.has(accountId)) {
    const grant = new provider.Grant({ accountId, clientId: params.client_id });
    grant.addOIDCScope(params.scope);
    if (params.resource) grant.addResourceScope(params.resource, 'api');
    result = { login: { accountId }, consent: { grantId: await grant.save() } };
  }
  await provider.interactionFinished(request, response, result);
}

const encode = (value) => Buffer.from(JSON.stringify(value)).toString('base64url');

const controls = {
  '/test/issuer': () => provider.issuer,
  '/test/user': ({ subject, claims }) => void users.set(subject, claims),
  '/test/available': (body) => void (available = body.available),
  '/test/rotate': () => startWithNewKey(provider.issuer),
  '/test/sign': ({ header, claims }) => {
    const input = `${encode({ alg: 'RS256', kid: key.id, ...header })}.${encode(claims)}`;
    return `${input}.${sign('sha256', Buffer.from(input), key.privateKey).toString('base64url')}`;
  },
};

async function handle(request, response) {
  try {
    if (request.url in controls) response.end(controls[request.url](await json(request)));
    else if (!available) request.socket.destroy();
    else if (request.url.startsWith('/interaction/')) await interact(request, response);
    else await handleProtocol(request, response);
  } catch (error) {
    response.writeHead(500).end(String(error));
  }
}

async function listen(server, port) {
  await once(server.listen(Number(port), ADDRESS), 'listening');
  return server.address().port;
}

const port = await listen(http.createServer(handle), PORT);
const tls = KEY_STORE && https.createServer({ pfx: readFileSync(KEY_STORE), passphrase: 'secret' }, handle);
startWithNewKey(ISSUER ?? (tls ? `https://${ADDRESS}:${await listen(tls, 0)}` : `http://${ADDRESS}:${port}`));
console.log(`listening on http://${ADDRESS}:${port}`);

process.on('SIGTERM', () => process.exit());
// Outside a pod, end with the test's JVM, even if that is killed.
if (!ISSUER) process.stdin.on('end', () => process.exit()).resume();
