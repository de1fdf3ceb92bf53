import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { FEATURES, type Design } from '#shared/boards/shop/design.ts';
import type { ShopView } from '#shared/boards/shop/model.ts';
import type { PhaseMove } from '#shared/round/phases.ts';
import type { Cue } from '#shared/wire/classroom.ts';
import { monotonicMs, row } from '../measure.ts';
import type { Row } from '../report.ts';
import { cue } from '../support/server.ts';
import { until, type LiveClass, type RoundFigures } from './live-class.ts';

/** The cheapest with the default costs. It keeps both stores busy. */
const DESIGN: Design = { price: 'ap', review: 'ap', stock: 'cp', card: 'cp' };
const WARM_UP_MS = 15_000;
const PAUSE_MS = 2000;
const REVEAL_EVERY_MS = 500;

export async function playShop(
  live: LiveClass,
  shopMs: number,
): Promise<{ rounds: RoundFigures[]; rows: Row[] }> {
  const { crowd, screen, teacher } = live.controls;
  const view = (): ShopView => teacher.round?.round.content as ShopView;
  const cueFor = (move: PhaseMove): Cue => ({ kind: 'round', act: teacher.round?.act ?? 0, round: 1, move });
  const rows: Row[] = [];
  let revealedAt = 0;
  const round = await live.play({
    setup: 'shop',
    name: 'shop',
    async prepare() {
      await until('the design', () => teacher.round?.round.phase === 'design');
      await sleep(PAUSE_MS);
      rows.push(row('  all designs are stored', (await crowd.do('design', DESIGN)) / 1000, 's'));
      await cue(teacher.socket, cueFor('warm-up'));
      await crowd.do('shop', view().trip?.number ?? 0, WARM_UP_MS);
      await sleep(PAUSE_MS);
    },
    opened: () => screen.page.locator('[data-side="B"]').first().waitFor(),
    act: () => crowd.do('shop', view().trip?.number ?? 0, shopMs),
    // The server accepts the reveal once the copies agree and the replays have ended.
    async caughtUp() {
      for (;;) {
        await sleep(REVEAL_EVERY_MS);
        revealedAt = monotonicMs();
        const reply = await teacher.socket.emitWithAck('cue', { ref: randomUUID(), cue: cueFor('reveal') });
        if (reply.ok) break;
        if (!reply.message.includes('catching up')) throw new Error(`reveal: ${reply.message}`);
      }
      rows.push(row('  the receipts are sent', (monotonicMs() - revealedAt) / 1000, 's', 'after the reveal'));
    },
    // The wall counts reviews, so the nth that a side sent is drawn when the side's count reaches n.
    async drawingDelays(errands) {
      const drawnAt = await screen.drawnAt();
      return ['A', 'B'].flatMap((side) =>
        errands
          .filter(({ group, cell }) => group === side && FEATURES[cell] === 'review')
          .toSorted((a, b) => a.sentAt - b.sentAt)
          .map(({ sentAt }, i) => (drawnAt[`${side}${i}`] ?? Infinity) - sentAt),
      );
    },
    async reveal() {
      await until('the comparison', () => view().comparison !== null);
      if (view().comparison === 'failed') throw new Error('the replays failed');
      await cue(teacher.socket, cueFor('compare'));
      await sleep(PAUSE_MS);
    },
  });
  return { rounds: [round], rows };
}
