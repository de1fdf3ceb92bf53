import { fork } from 'node:child_process';
import { once } from 'node:events';
import { percentile, row } from '../measure.ts';
import type { Row } from '../report.ts';
import { Crowd } from './crowd.ts';

const BROADCASTS = 10;

export type Bare = { readonly joinMs: number; readonly broadcastMs: number; readonly rows: readonly Row[] };

/** Socket.IO with nothing on top, as a baseline. */
export async function measureBare(clients: number): Promise<Bare> {
  const server = fork(new URL('./bare-process.ts', import.meta.url), { execArgv: ['--import', 'tsx'] });
  const crowd = new Crowd();
  try {
    const [port] = (await once(server, 'message')) as [number];
    const joinMs = await crowd.do('joinBare', `http://127.0.0.1:${port}`, clients);
    const delays: number[] = [];
    for (let round = 0; round < BROADCASTS; round++)
      delays.push(...(await crowd.delays('class', clients, () => server.send('broadcast'))));
    const broadcastMs = percentile(delays, 0.99);
    const rows = [
      row(`bare Socket.IO: ${clients} clients connected`, joinMs, 'ms', 'each is sent 4 kB'),
      row(`bare Socket.IO: broadcast to ${clients}, p99`, broadcastMs, 'ms'),
    ];
    return { joinMs, broadcastMs, rows };
  } finally {
    crowd.stop();
    server.kill();
  }
}

export function timesBare(ms: number, bareMs: number): string {
  return `${(ms / bareMs).toFixed(1)} × bare`;
}
