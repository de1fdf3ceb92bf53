import { once } from 'node:events';
import { createServer } from 'node:http';
import { expect, onTestFinished, test, vi } from 'vitest';
import { choosePeerAddress } from '#server/owners/peer-address.ts';

vi.setConfig({ testTimeout: 60_000 });

test('a server under load, which needs over three seconds for every reply, still finds its own address', async () => {
  const server = createServer((_request, response) => {
    setTimeout(() => response.end('{"server":"this one"}'), 3200);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const address = `127.0.0.1:${server.address().port}`;
  expect(await choosePeerAddress([address], 'this one')).toBe(address);
});
