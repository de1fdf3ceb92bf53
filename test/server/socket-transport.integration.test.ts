import { once } from 'node:events';
import { createServer } from 'node:http';
import { connect } from 'node:net';
import { io as connectClient } from 'socket.io-client';
import { expect, onTestFinished, test, vi } from 'vitest';
import { realClock } from '#server/base/clock.ts';
import { Arrivals } from '#server/sockets/arrivals.ts';
import { listenOn } from '#server/sockets/sockets.ts';
import { startApp } from '../support/app.ts';

test('a phone that loses its connection during a held handshake does not end the server', async () => {
  const knock = vi.spyOn(Arrivals.prototype, 'knock').mockReturnValue(false);
  const uncaught = vi.fn();
  process.on('uncaughtExceptionMonitor', uncaught);
  onTestFinished(() => {
    knock.mockRestore();
    process.off('uncaughtExceptionMonitor', uncaught);
  });
  const { app, url } = await startApp();
  const { host, port } = new URL(url);
  const phone = connect(Number(port), '127.0.0.1');
  const headers = [`Host: ${host}`, 'Connection: Upgrade', 'Upgrade: websocket'];
  phone.write(['GET /socket.io/?EIO=4&transport=websocket HTTP/1.1', ...headers, '', ''].join('\r\n'));
  const [, socket] = await once(app.http, 'upgrade');
  await vi.waitFor(() => expect(knock).toHaveBeenCalled());
  phone.resetAndDestroy();
  await vi.waitFor(() => expect(socket.closed).toBe(true));
  expect(socket.errored.code).toBe('ECONNRESET');
  expect(uncaught).not.toHaveBeenCalled();
});

test('a queue of packets is empty once a WebSocket has taken them', async () => {
  const http = createServer().listen(0, '127.0.0.1');
  const server = listenOn(http, realClock)({});
  await once(http, 'listening');
  const client = connectClient(`http://127.0.0.1:${http.address().port}`, { transports: ['websocket'] });
  onTestFinished(() => {
    client.disconnect();
    return server.close();
  });
  const [socket] = await once(server, 'connection');
  const queue = socket.conn.writeBuffer;
  socket.emit('greeting', 'hello');
  expect(queue.at(-1).data).toContain('hello');
  expect(await new Promise((resolve) => client.once('greeting', resolve))).toBe('hello');
  expect(queue).toEqual([]);
});
