import http from 'node:http';
import { afterAll, expect, test } from 'vitest';
import { HttpAtNode } from '#scripts/support/real/http-at-node.ts';
import { killAll } from '#scripts/support/real/processes.ts';

afterAll(killAll);

test.runIf(process.platform === 'linux')(
  'a client at a node brings the answers of servers, and says why one did not answer',
  async () => {
    const server = http.createServer((request, response) => {
      if (request.url === '/gone') return request.socket.destroy();
      let body = '';
      request.on('data', (part) => (body += part));
      request.on('end', () => {
        response.statusCode = 201;
        response.end(`${request.method} ${request.url} ${body}\n`);
      });
    });
    await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve));
    const address = `http://127.0.0.1:${server.address().port}`;
    const client = new HttpAtNode({ place: [] });
    const answers = await Promise.all([
      client.request('PUT', `${address}/db/k`, { value: 'café' }),
      client.request('GET', `${address}/gone`),
    ]);
    expect(answers).toEqual([
      { status: 201, body: 'PUT /db/k {"value":"café"}' },
      { status: null, error: 'socket hang up' },
    ]);
    await new Promise((resolve) => server.close(resolve));
    expect(await client.request('GET', address)).toEqual({
      status: null,
      error: expect.stringMatching(/^connect ECONNREFUSED /),
    });
  },
);
