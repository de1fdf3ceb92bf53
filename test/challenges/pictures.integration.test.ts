import { expect, test } from 'vitest';
import { playRun } from '#client/src/features/challenges/run/chapters.ts';
import { createSandbox } from '#server/sandbox/quickjs-sandbox.ts';
import { Run } from '#shared/challenges/run.ts';
import type { Schedule } from '#shared/challenges/schedule.ts';
import { Replay } from '#shared/recording/replay.ts';
import { Trace } from '#shared/scene/message-sequence/trace.ts';
import { solution } from './solutions.ts';

const WRITE_AT_N2: Schedule = {
  seed: 1,
  size: 3,
  steps: [
    { at: 100, kind: 'request', node: 'n2', operation: { kind: 'write', key: 'x', value: 7 } },
    { at: 1500, kind: 'request', node: 'n3', operation: { kind: 'read', key: 'x' } },
    { at: 1600, kind: 'request', node: 'n1', operation: { kind: 'read', key: 'x' } },
  ],
};

async function record(source: string) {
  return new Run(await createSandbox(source), 'lin-kv', WRITE_AT_N2).finishRecording();
}

async function traceOf(source: string): Promise<Trace> {
  const replay = new Replay(await record(source));
  const trace = Trace.attach(replay.simulation);
  replay.play(replay.end);
  trace.settle();
  return trace;
}

test('of the messages that arrive together, only the one that changed a value gets the credit', async () => {
  const trace = await traceOf(`
    let x = null;
    node.on('read', () => ({ value: x }));
    node.on('write', ({ value }) => void node.show({ x: (x = value) }));
    node.on('gossip', ({ value }) => void (value !== null && node.show({ x: (x = value) })));
    setInterval(() => node.peers.forEach((peer) => node.send(peer, { type: 'gossip', value: x })), 1000);`);
  const effective = trace.background.filter(({ effect }) => effect !== null);
  expect(effective.map(({ from, to }) => `${from}>${to}`)).toEqual(['n2>n1', 'n2>n3']);
});

test('every message of a quorum protocol belongs to the request that caused it', async () => {
  const { messages } = await traceOf(solution('majority-abd').source);
  const write = messages.filter(({ sent }) => sent.at < 1500);
  expect(write.map(({ label }) => label.word)).toContain('put');
  expect([...new Set(write.map(({ request }) => request))]).toEqual([expect.any(String)]);
});

test('cards say nothing about values that the program does not show', async () => {
  const holdingsWith = async (source: string) =>
    playRun(WRITE_AT_N2, await record(source)).chapters[0]!.scene.groups.flatMap(({ nodes }) =>
      nodes.flatMap(({ holdings }) => holdings),
    );
  const { source } = solution('majority-abd');
  expect(await holdingsWith(source)).toEqual([]);
  expect(await holdingsWith(`${source}node.show({ x: 1 });`)).toHaveLength(3);
});

test('a message from a node to itself is not drawn', async () => {
  const source = `node.on('write', () => node.all.forEach((id) => node.send(id, { type: 'copy' })));`;
  const { steps } = playRun(WRITE_AT_N2, await record(source)).chapters[0]!.scene.story!;
  expect(steps.flatMap((step) => (step.kind === 'message' ? step.to : []))).toEqual(['n1', 'n3']);
});

test('a run is told step by step, with reads in quick succession together', async () => {
  const { chapters } = playRun(WRITE_AT_N2, await record(solution('available-gossip').source));
  expect(chapters.map(({ caption }) => caption)).toEqual([
    'A client sends n2 a write of x = 7.',
    'Clients send n3, n1 a read of x. Last acknowledged write: x = 7.',
  ]);
});
