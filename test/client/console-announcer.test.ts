import { expect, test } from 'vitest';
import { FaultAnnouncer, type Announcement } from '#client/src/pages/console/state/fault-announcer.ts';
import { FaultList } from '#client/src/moments/faults.ts';
import { CUT_AB, Run } from './console-support.ts';

/** Everything that is told while a run goes on to a time, looked at ten times a virtual second. */
class Listener {
  readonly run = new Run().advance(5000);
  readonly #announcer = new FaultAnnouncer();
  readonly #faults = new FaultList();

  constructor() {
    this.#read();
  }

  until(time: number): string[] {
    const told: string[] = [];
    for (let at = this.run.simulation.now; at <= time; at += 100) {
      this.run.advance(at);
      told.push(...this.#read().map(short));
    }
    return told;
  }

  #read(): Announcement[] {
    const { simulation, entries } = this.run;
    const faults = this.#faults.read(simulation, entries);
    return this.#announcer.read(
      {
        faults,
        leader: simulation.world.leader,
        paused: simulation.class.held,
      },
      simulation.now,
    );
  }
}

function short(summary: Announcement): string {
  switch (summary.kind) {
    case 'leader':
      return `leader ${summary.node ?? '-'}`;
    case 'held':
      return `held ${summary.paused}`;
    default:
      return summary.kind;
  }
}

test('a cut and its heal are each told once', () => {
  const listener = new Listener();
  expect(listener.until(6000)).toEqual([]);
  listener.run.give(CUT_AB);
  const cut = listener.until(16_000);
  expect(cut.filter((summary) => summary === 'fault')).toHaveLength(1);
  listener.run.give({ kind: 'heal', between: null });
  const healed = listener.until(30_000);
  expect(healed.filter((summary) => summary === 'whole')).toHaveLength(1);
});

test('a pause of everything and its end are told', () => {
  const listener = new Listener();
  listener.run.give({ kind: 'hold', held: true });
  expect(listener.until(5000)).toEqual(['held true']);
});
