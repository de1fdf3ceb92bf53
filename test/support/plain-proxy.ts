import { once } from 'node:events';
import http, { type Server } from 'node:http';

/**
 * A proxy as it is after `location PATH { proxy_pass http://SERVER; }` and not a line more: it gives the server's own name
 * as the host, passes no WebSocket on, and leaves the path as it is.
 */
export async function startPlainProxy(path: string, target: () => number): Promise<Server> {
  const server = http.createServer((request, response) => {
    const { url = '', method, headers } = request;
    if (!url.startsWith(path)) return void response.writeHead(404).end('nothing of the proxy’s');
    const { upgrade: _upgrade, connection: _connection, ...others } = headers;
    const port = target();
    const host = `127.0.0.1:${port}`;
    const passed = http.request(
      {
        host: '127.0.0.1',
        port,
        method,
        path: url,
        headers: { ...others, host, connection: 'close' },
      },
      (answer) => {
        response.writeHead(answer.statusCode ?? 502, answer.headers);
        answer.pipe(response);
      },
    );
    passed.on('error', () => response.destroy());
    response.on('close', () => passed.destroy());
    request.pipe(passed);
  });
  // Without this Node closes the line of whoever asks for a WebSocket; nginx answers like any request.
  server.on('upgrade', (_request, line) => line.end('HTTP/1.1 400 Bad Request\r\nContent-Length: 0\r\n\r\n'));
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  return server;
}
