// A mail server for the tests, at the loopback address that Weir was started with in WEIR_MAIL_SERVER.
import { once } from 'node:events';
import { createServer } from 'node:net';
import { createInterface } from 'node:readline';

/** Returns the first attachment of a MIME message as Weir writes it; undefined if it has none. */
function attachmentOf(message) {
  const boundary = /boundary="([^"]+)"/.exec(message)?.[1];
  const part = message.split(`--${boundary}`).find((each) => /^Content-Disposition:/im.test(each));
  if (!part) return undefined;
  const [headers, ...body] = part.split('\n\n');
  return Buffer.from(body.join('\n\n'), /Encoding: base64/i.test(headers) ? 'base64' : 'utf8');
}

async function receive(socket, messages) {
  const reply = (text) => socket.write(`${text}\r\n`);
  let to;
  let lines = null;
  reply('220 test');
  for await (const line of createInterface({ input: socket, crlfDelay: Number.POSITIVE_INFINITY })) {
    if (lines && line !== '.') {
      lines.push(line.replace(/^\./, ''));
    } else if (lines) {
      const source = lines.join('\n');
      messages.push({ to, source, attachment: attachmentOf(source) });
      lines = null;
      reply('250 accepted');
    } else if (line === 'DATA') {
      lines = [];
      reply('354 continue');
    } else {
      to = /^RCPT TO:<(.*)>/.exec(line)?.[1] ?? to;
      reply(line === 'QUIT' ? '221 bye' : '250 ok');
    }
  }
}

/** Receives email while `action` runs, and passes and returns the messages as `{ to, source, attachment }`. */
export async function receivingMail(action) {
  const address = process.env.WEIR_MAIL_SERVER;
  if (!address?.startsWith('smtp://127.0.0.1:')) {
    throw new Error('Start Weir and this test with WEIR_MAIL_SERVER=smtp://127.0.0.1:PORT?tls=none.');
  }
  const messages = [];
  // Weir disconnects without waiting for the last reply, which may reset the connection.
  const server = createServer((socket) =>
    receive(
      socket.on('error', () => {}),
      messages,
    ).catch(() => {}),
  );
  await once(server.listen(Number(new URL(address).port), '127.0.0.1'), 'listening');
  try {
    await action(messages);
    return messages;
  } finally {
    server.close();
  }
}
