import { createServer } from 'node:http';
import { Server } from 'socket.io';
import { cadenceFor } from '#server/clusters/seats/cadence.ts';
import { TICK_MS } from '#server/clusters/ticker.ts';

// A Socket.IO server with nothing on top. It broadcasts when its parent says so, and relays strokes.

export type BareOrder = 'broadcast' | 'relay';

const http = createServer();
const io = new Server(http, { serveClient: false, perMessageDeflate: false });
const state = { text: 'x'.repeat(4000) };
/** By room: the wall, or a group of phones. */
const unsent = new Map<string, unknown[]>();

io.on('connection', (socket) => {
  const room = String(socket.handshake.query['room']);
  void socket.join(room);
  socket.emit('state', state);
  socket.on('paint', (stroke: object, acknowledge: (reply: object) => void) => {
    for (const to of [room, 'wall']) unsent.set(to, [...(unsent.get(to) ?? []), { ...stroke, room }]);
    acknowledge({ ok: true });
  });
});

/** The wall gets all strokes and each group its own, in batches as frequent as Quorum Call's. */
function relay(): void {
  const flush = (room: string): void => {
    if (unsent.has(room)) io.to(room).emit('strokes', unsent.get(room));
    unsent.delete(room);
  };
  setInterval(() => flush('wall'), TICK_MS);
  const gapMs = Math.max(2 * TICK_MS, cadenceFor(io.engine.clientsCount).frameGapMs);
  setInterval(() => ['A', 'B'].forEach(flush), gapMs);
}

process.on('message', (order: BareOrder) => (order === 'relay' ? relay() : io.emit('news', { at: 1 })));
process.on('disconnect', () => process.exit());
http.listen(0, '127.0.0.1', 2048, () => {
  const address = http.address();
  process.send?.(typeof address === 'object' ? address?.port : null);
});
