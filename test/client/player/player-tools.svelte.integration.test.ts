import { flushSync } from 'svelte';
import { expect, onTestFinished, test, vi } from 'vitest';
import { plainChapter } from '#client/src/pages/replay/playback/chapters.ts';
import { Playback } from '#client/src/pages/replay/playback/playback.svelte.ts';
import { sourceOf } from '#client/src/pages/replay/playback/stored-recordings.svelte.ts';
import { openRecording } from '#client/src/pages/replay/run/open.ts';
import { PlayerTools } from '#client/src/pages/replay/tools/player-tools.svelte.ts';
import { ENGINE_NUMBER } from '#shared/engine/number.ts';
import { golden } from '../../support/golden.ts';

/** A recording file in the player, with its first cut left out, before a worker has found its chapters. */
async function leaveOutCut(beforeEdit: (playback: Playback) => void = () => {}) {
  class IdleWorker extends EventTarget {
    postMessage() {}
    terminate() {}
  }
  vi.stubGlobal('Worker', IdleWorker);
  const { header, entries } = golden('last-write-wins-1.jsonl');
  const opened = openRecording(
    { header: { ...header, engine: ENGINE_NUMBER }, entries, checkpoints: [] },
    null,
  );
  const plain = plainChapter(header.id, 'A run');
  let chapters = $state.raw([plain]);
  const playback = new Playback(() => chapters, sourceOf(opened), { step: '' });
  let tools: PlayerTools;
  const nothingLinked = { change: null, versionAt: null, slowMotion: null };
  onTestFinished($effect.root(() => void (tools = new PlayerTools(playback, nothingLinked))));
  await vi.waitFor(() => expect(tools.changed).not.toBeNull());

  const edits = [{ kind: 'omit', seq: entries.find(({ command }) => command.kind === 'cut').seq }];
  beforeEdit(playback);
  tools.changed.set(edits);
  flushSync();
  const findChapters = () => {
    const steps = [{ key: 'cut', entrance: 'step', heading: 'The cut', figure: null, notes: [] }];
    chapters = [{ ...plain, id: '1-1-1', steps }];
    flushSync();
  };
  return { playback, tools, edits, findChapters };
}

test('a change stays when the chapters arrive, and goes when the reader moves', async () => {
  const { playback, tools, edits, findChapters } = await leaveOutCut();
  findChapters();
  expect(playback.position).toEqual({ step: '1-1-1/cut' });
  expect(tools.changed.edits).toEqual(edits);
  playback.seek(5000);
  flushSync();
  expect(tools.changed.edits).toEqual([]);
});

test('a change stays if it is made before the player has moved to the fault', async () => {
  const { playback, tools, edits } = await leaveOutCut((one) => one.goToOutage());
  playback.tick(0, () => 0);
  flushSync();
  expect(tools.changed.edits).toEqual(edits);
});
