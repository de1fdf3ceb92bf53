import { expect, test } from 'vitest';
import { headlineText } from '#client/src/features/boards/canvas/headline-text.ts';
import { verdictOn } from '#client/src/features/boards/canvas/own-result/result-text.ts';
import { verdictHeadline } from '#client/src/features/boards/plain/verdict-text.ts';
import { ownHeadline, resultHeadline } from '#client/src/features/boards/reads/texts.ts';
import { whyParts } from '#client/src/text/reasons/own-text.ts';
import { receiptHeadline } from '#client/src/features/boards/shop/receipt-text.ts';
import { revealText } from '#client/src/features/boards/shop/reveal-text.ts';
import { resultLines, worstOf } from '#client/src/pages/student/plain/result/own-result.ts';
import { assess } from '#shared/analysis/situation.ts';
import { randomAt, randomBelow } from '#shared/base/random.ts';
import { canvasHeadline } from '#shared/boards/canvas/headline.ts';
import { READS_SETUP } from '#shared/boards/reads/model.ts';
import { setupForm } from '#shared/boards/setups.ts';
import { SHOP_SETUP } from '#shared/boards/shop/model.ts';
import { sweepSeeds } from '../support/sweep.ts';
import { crash, cutBetween, FaultyClass, textOf } from './faulty-class.ts';

const FAILOVER = { mode: 'asynchronous', failover: 'automatic', majority: false, failoverAfter: 3000 };
const SYSTEMS = [
  ...['etcd', 'last-write-wins', 'vector-clock', 'mongodb', 'cassandra', 'zookeeper', 'dynamo', 'quorum'],
  ...['redis-cluster', 'single-copy', 'dynamodb', 'riak'],
].map((system) => ({ system, knobs: {} }));
SYSTEMS.push({ system: 'primary-replica', knobs: FAILOVER }, { system: 'etcd', knobs: {} });

type Below = (count: number) => number;
const pick = (items, below: Below) => items[below(items.length)];

/**
 * For each board: its cluster, what a student sends, and what the screens say. `told` counts a student's requests and
 * errors as their phone lists them. Every request is one that a healthy cluster answers.
 */
const BOARDS = {
  plain: {
    form: (below: Below) => ({ ...pick(SYSTEMS, below), workload: 'key-value' }),
    request: (_, __, turn: number, below: Below) => [
      'operate',
      turn % 2 === 0
        ? { kind: 'write', key: 'colour', value: `v${below(1e6)}` }
        : { kind: 'read', key: 'colour' },
    ],
    isCounted: () => true,
    wall: ({ round }) => verdictHeadline(round.content.verdicts[0]),
    chapter: (_, { verdicts }) => verdictHeadline(verdicts[0]),
    phone(view, { world, round }) {
      const [verdict] = round.content.verdicts;
      expect(view.runs[0].verdict).toEqual(verdict);
      const evidence = verdict.stale + verdict.lost + verdict.conflicts + (verdict.witness?.length ?? 0);
      expect(evidence > 0).toBe(verdict.consistency === 'given-up');
      const worst = worstOf(resultLines(view.truths, world.operations, []));
      return {
        requests: view.truths.length,
        isFine: worst === 'fine' || worst === 'idle',
        reasons: view.reasons,
      };
    },
    reasonsInStory: (part) => part.reasons,
  },
  canvas: {
    form: (below: Below) => ({ ...pick(SYSTEMS, below), workload: 'canvas' }),
    request: (_, __, ___, below: Below) => ['paint', below(16)],
    isCounted: () => true,
    wall: ({ round, simulation }) => headlineText(canvasHeadline(round, simulation, assess(simulation))),
    chapter: (_, { round }) => headlineText({ ...round.verdict, finding: round.finding }),
    phone: ({ results, reasons }) => ({
      requests: results.length,
      isFine: verdictOn(results).tone !== 'fail',
      reasons,
    }),
    reasonsInStory: (part) => part.reasons,
  },
  shop: {
    form: () => setupForm(SHOP_SETUP, 1),
    request: (faulty, student, turn: number) => {
      const order = [{ feature: 'stock', product: 'lamp' }, { feature: 'price' }, { feature: 'card' }][turn];
      return [
        'round-request',
        { kind: 'errand', trip: faulty.viewOf(student).trip.number, order, attempt: 1 },
      ];
    },
    isCounted: ({ kind }) => kind !== 'write',
    wall: ({ round: { content } }) =>
      revealText(content.result, content.trip.design, content.comparison, content.finding),
    chapter: (_, { content }) =>
      revealText(content.result, content.trip.design, content.comparison, content.finding),
    phone: ({ receipt, reasons }) => ({
      requests: receipt.length,
      isFine: receiptHeadline(receipt).tone !== 'fail',
      reasons,
    }),
    reasonsInStory: (part) => part.content.reasons,
  },
  reads: {
    form: () => setupForm(READS_SETUP, 1),
    request: (faulty, student, turn: number) => {
      const [choice, stage] = [
        turn === 1 ? 'own' : 'majority',
        faulty.round.phase === 'paint' ? 'cut' : 'healthy',
      ];
      return [
        'round-request',
        { kind: 'read', stage, choice, number: faulty.viewOf(student).sent[choice].length + 1 },
      ];
    },
    isCounted: ({ kind }) => kind === 'read',
    wall: ({ round }) => resultHeadline(round.content.summary),
    chapter: (_, { content }) => resultHeadline(content),
    phone: ({ result }) => ({
      requests: result.reads.length,
      isFine: ownHeadline(result).tone !== 'fail',
      reasons: result.reasons,
    }),
    reasonsInStory: (part) => part.content.reasons,
  },
};

/** An error that is not the application's own answer, straight from the history. */
const hasFailed = ({ class: outcome, error }) =>
  outcome === 'info' || (outcome === 'fail' && !/taken|sold out|insufficient|not enough/i.test(error));

function drawCut(groups: readonly string[], nodes: readonly string[], below: Below) {
  const from = pick(groups, below);
  const to = pick(
    groups.filter((group) => group !== from),
    below,
  );
  return pick(
    [
      ...Array(4).fill(cutBetween(from, to)),
      cutBetween(from, to, { oneWay: true }),
      cutBetween(from, to, { oneWay: true }),
      cutBetween(from, to, { flap: { down: 3000, up: 1500 } }),
      { kind: 'isolate', node: pick(nodes, below) },
    ],
    below,
  );
}

/** In this round, a stroke that has timed out takes effect after the copies agree. */
const LATE_EFFECT = 157;

test.each([...sweepSeeds(156, 8), LATE_EFFECT])(
  'seed %i: the reveal agrees with the raw requests',
  async (seed) => {
    let draws = 0;
    const below: Below = (count) => randomBelow(randomAt(seed, draws++), count);
    const board = Object.values(BOARDS)[seed % 4];
    const form = { ...board.form(below), nodes: 6 + below(3), seed };
    const faulty = await FaultyClass.open(form, 2 + below(5));
    const { room, world } = faulty;
    const [groups, { nodes }] = [Object.keys(world.groups), world];

    // One round in six has crashes alone, and two have cuts too.
    const mix = below(6);
    const cuts = mix === 0 ? [] : Array.from({ length: 1 + below(3) }, () => drawCut(groups, nodes, below));
    const crashed =
      mix > 2 ? [] : [...new Set(Array.from({ length: 1 + below(5) }, () => pick(nodes, below)))];
    const [firstCut, ...laterCuts] = cuts;
    const crashAt = firstCut === undefined ? 0 : below(3);
    const accepted = new Map(room.students.map((student) => [student, new Set()]));
    if (firstCut !== undefined) await faulty.give(firstCut);
    faulty.startCounting();
    for (let turn = 0; turn < 3; turn++) {
      if (turn === crashAt) await faulty.give(...crashed.map(crash));
      if (turn > 0 && laterCuts.length > 0) await faulty.give(laterCuts.pop());
      await room.pass(500 + 1000 * below(4));
      for (const student of room.students.filter(() => below(4) > 0)) {
        const [event, body] = board.request(faulty, student, turn, below);
        if (await faulty.send(student, event, body))
          accepted.get(student).add(JSON.stringify([event === 'operate' && turn, body]));
        await room.pass(100);
      }
    }
    await room.pass(11_000);
    await faulty.reveal();

    const what = JSON.stringify({ form, groups, cuts, crashed });
    const requests = faulty.requests.filter(board.isCounted);
    const { finding } = faulty;
    const { chapter, partOf } = faulty.story();
    const wall = board.wall(faulty);
    expect(board.chapter(faulty, chapter), what).toEqual(wall);

    const failures = requests.filter(hasFailed);
    expect(finding.harmed.cuts + finding.harmed.crashes, what).toBeGreaterThanOrEqual(failures.length);
    if (failures.length > 0) expect(wall.text, what).not.toMatch(/no harm|harmed nobody|did not test/i);
    if (cuts.length === 0) expect([finding.partition, finding.harmed.cuts], what).toEqual([null, 0]);
    if (crashed.length === 0) expect(finding.harmed.crashes, what).toBe(0);

    for (const student of room.students) {
      const node = faulty.nodeOf(student);
      const own = requests.filter((request) => request.node === node);
      const phone = board.phone(faulty.viewOf(student), faulty);
      const where = `${node} in ${what}`;
      expect([phone.requests, own.length], where).toEqual(Array(2).fill(accepted.get(student).size));
      expect(board.reasonsInStory(partOf(student)), where).toEqual(phone.reasons);
      if (own.length > 0) expect(textOf(whyParts(phone.reasons)), where).toMatch(/^Why\? \w/);
      for (const { kind, votes } of phone.reasons ?? []) {
        if (kind === 'down') expect(crashed, where).toContain(node);
        if (votes !== undefined) expect(2 * votes.here > votes.of, where).toBe(kind !== 'no-majority');
      }
      if (!own.some(hasFailed)) continue;
      expect(phone.isFine, where).toBe(false);
      expect(phone.reasons[0].cause, where).toBeDefined();
      expect(
        finding.groups.find(({ name }) => world.groups[name].includes(node)).harmed,
        where,
      ).toBeGreaterThan(0);
    }
  },
);
