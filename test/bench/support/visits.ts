import { randomUUID } from 'node:crypto';
import { io, type Socket } from 'socket.io-client';
import { WIRE_VERSION } from '#shared/wire/event.ts';
import type { ClientToServer, ServerToClient } from '#shared/wire/events.ts';

/** Visitors who connect with the room code alone, go, and come again without a rest. */
export type Visits = {
  readonly url: string;
  readonly code: string;
  readonly visitors: number;
  /** Messages that each sends at once when it is in. With none it takes a seat and leaves. */
  readonly flood: number;
  readonly forMs: number;
};

type Line = Socket<ServerToClient, ClientToServer>;

/** How often they came in, and how often the door was closed. */
export async function comeAndGo(order: Visits): Promise<{ visits: number; refused: number }> {
  const until = performance.now() + order.forMs;
  const counts = { visits: 0, refused: 0 };
  const visitor = async () => {
    while (performance.now() < until) counts[(await visit(order)) ? 'visits' : 'refused']++;
  };
  await Promise.all(Array.from({ length: order.visitors }, visitor));
  return counts;
}

/** False when the door is closed. */
async function visit({ url, code, flood }: Visits): Promise<boolean> {
  const line: Line = io(url, {
    transports: ['websocket'],
    forceNew: true,
    reconnection: false,
    query: { room: code },
    auth: { wire: WIRE_VERSION, role: 'student', token: null, resume: null },
    ackTimeout: 5000,
  });
  try {
    await new Promise<void>((resolve, reject) => {
      line.once('connect', resolve);
      line.once('connect_error', reject);
    });
  } catch {
    return false;
  }
  await (flood === 0 ? sit(line) : pour(line, flood)).catch(() => undefined);
  line.disconnect();
  return true;
}

async function sit(line: Line): Promise<void> {
  const answer = await line.emitWithAck('join', { ref: randomUUID(), name: null });
  if (answer.ok) await line.emitWithAck('leave', {});
}

/** Resolves when the server has had enough. */
async function pour(line: Line, messages: number): Promise<void> {
  // It may have been cut off as soon as it was in: then nothing more is heard.
  if (!line.connected) return;
  const cutOff = new Promise((resolve) => line.once('disconnect', resolve));
  const request = { kind: 'write', key: 'colour', value: 'red' } as const;
  for (let i = 0; i < messages; i++) line.emit('operate', { ref: randomUUID(), request }, () => undefined);
  await cutOff;
}
