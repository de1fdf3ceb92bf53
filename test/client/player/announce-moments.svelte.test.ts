import { expect, onTestFinished, test } from 'vitest';
import { announceMoments } from '#client/src/pages/replay/announce-moments.svelte.ts';
import { plainChapter } from '#client/src/pages/replay/playback/chapters.ts';
import { Playback } from '#client/src/pages/replay/playback/playback.svelte.ts';
import { listen } from '../listen.ts';

const question = {
  ...{ text: 'Who can write?', kind: 'choice', choices: ['Both sides', 'The majority'], right: [0, 1] },
  rule: ['A write needs a majority.'],
};
const stepOf = (key: string, showsAnswer: boolean) => ({
  ...{ key, entrance: 'step', heading: question.text, notes: [] },
  figure: { kind: 'votes', question, showsAnswer },
});

test('a playing class announces each moment once, with its premise or answer', async () => {
  const heard = listen();
  const steps = [stepOf('question', false), stepOf('answer', true)];
  const chapters = [{ ...plainChapter('round-1', 'Round 1'), recording: null, steps }];
  const playback = new Playback(() => chapters, { get: () => undefined, load: () => {} }, { step: '' });
  onTestFinished($effect.root(() => announceMoments(() => playback)));
  expect(await heard()).toEqual(['Round 1. Who can write? A write needs a majority.']);

  playback.toggle();
  for (let now = 0; now < 4000; now += 100) playback.tick(now, () => now);
  expect(playback.isPlaying).toBe(true);
  expect(await heard()).toEqual(['Who can write? Answer: The majority.']);
  playback.toggle();
  expect(await heard()).toEqual([]);
});
