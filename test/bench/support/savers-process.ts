import { Agent, get } from 'node:http';
import { monotonicMs } from '../measure.ts';

/* Students who save their class. They have their own process, so that they cannot delay the measurement. */

export type SaveOrder = {
  readonly url: string;
  readonly id: string;
  readonly code: string;
  readonly tokens: readonly string[];
};

/** The requests that saving makes, on the student's own connection. */
async function save({ url, id, code }: SaveOrder, token: string): Promise<void> {
  const agent = new Agent({ keepAlive: true });
  const headers = { authorization: `Bearer ${token}`, 'accept-encoding': 'gzip' };
  for (const route of [`classrooms/${code}/own-story`, `classes/${id}/story`]) {
    await new Promise((resolve, reject) => {
      get(`${url}/api/${route}`, { agent, headers }, (response) => {
        if (response.statusCode !== 200) reject(new Error(`${route}: ${response.statusCode}`));
        response.resume().once('end', resolve);
      }).once('error', reject);
    });
  }
  agent.destroy();
}

process.once('message', (order: SaveOrder) => {
  const began = monotonicMs();
  void Promise.all(order.tokens.map((token) => save(order, token))).then(() =>
    process.send?.(monotonicMs() - began),
  );
});
process.send?.('ready');
