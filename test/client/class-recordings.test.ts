import { readFileSync } from 'node:fs';
import { render, screen } from '@testing-library/svelte';
import { afterEach, expect, test, vi } from 'vitest';
import ClassRecordings from '#client/src/pages/class/ClassRecordings.svelte';
import { CLASS_ID } from './story-fixture.ts';

const shipped = (name) => JSON.parse(readFileSync(`client/public/sample/${name}.json`, 'utf8'));

afterEach(() => vi.unstubAllGlobals());

test('the recording from which a class continues next week cannot be deleted, but an earlier one can', async () => {
  const [listed] = shipped('recordings').recordings;
  const recordings = [
    { ...listed, id: CLASS_ID },
    { ...listed, id: `${CLASS_ID}-2-1`, act: 2, isCurrent: true },
  ];
  vi.stubGlobal('fetch', async () => Response.json({ recordings, next: null }));
  const summary = { ...shipped('class'), id: CLASS_ID, recordings: 2 };
  const room = { code: 'K7M2QX', secret: 's'.repeat(43) };
  render(ClassRecordings, { summary, room, chapters: [], onchanged() {} });
  await screen.findByText(`${CLASS_ID}-2-1`);
  const buttons = screen.getAllByRole('button', { name: /^Delete/ });
  expect(buttons.map((button) => button.closest('[role=group]').querySelector('.mono').textContent)).toEqual([
    CLASS_ID,
  ]);
});

test('the cluster in which students waited during slides is not named after a round', async () => {
  const [listed] = shipped('recordings').recordings;
  vi.stubGlobal('fetch', async () =>
    Response.json({ recordings: [{ ...listed, id: CLASS_ID }], next: null }),
  );
  const summary = { ...shipped('class'), id: CLASS_ID, recordings: 1 };
  const chapters = [{ kind: 'slides', id: '1-slides-1', act: 1, title: '', slides: null, questions: [] }];
  const { container } = render(ClassRecordings, { summary, room: null, chapters, onchanged() {} });
  await screen.findAllByText('During slides and questions');
  expect(container.textContent).not.toContain('Round 1');
});
