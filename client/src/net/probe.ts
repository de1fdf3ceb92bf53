import { io } from 'socket.io-client';
import { WIRE_VERSION } from '../../../shared/wire/event.ts';
import { serverPath } from '../ui/server-path.ts';

const TIMEOUT_MS = 8000;

/** How long a question takes to the server and back, real milliseconds: the median of a few. Null: no answer. */
export async function measureDelay(): Promise<number | null> {
  const times: number[] = [];
  try {
    for (let i = 0; i < 5; i++) {
      const started = performance.now();
      const response = await fetch(serverPath('/healthz'), { cache: 'no-store' });
      if (!response.ok) return null;
      times.push(performance.now() - started);
    }
  } catch {
    return null;
  }
  return times.sort((a, b) => a - b)[2] ?? null;
}

/**
 * Tries to make a live connection in one way alone. It asks for a classroom that does not exist: being turned
 * away by the server proves that the way there is open.
 */
export function probeTransport(transport: 'websocket' | 'polling'): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = io({
      path: serverPath('/socket.io'),
      forceNew: true,
      reconnection: false,
      transports: [transport],
      upgrade: false,
      timeout: TIMEOUT_MS,
      query: { room: '' },
      auth: { wire: WIRE_VERSION, role: 'screen' },
    });
    const finish = (works: boolean): void => {
      socket.disconnect();
      resolve(works);
    };
    socket.io.once('open', () => finish(true));
    socket.io.once('error', () => finish(false));
  });
}
