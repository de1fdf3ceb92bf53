import { fireEvent, render, screen, within } from '@testing-library/svelte';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import DraftEditor from '#client/src/pages/editor/DraftEditor.svelte';
import Editor from '#client/src/pages/editor/Editor.svelte';
import {
  deleteDraft,
  listDrafts,
  loadDraft,
  saveDraft,
} from '#client/src/pages/editor/drafts/draft-store.ts';
import { draftFromBuiltIn } from '#client/src/pages/editor/drafts/new-draft.ts';
import { optionName, settingName } from '#client/src/pages/editor/setting-names.ts';
import { currentEngine } from '#shared/engine/engines.ts';
import { builtIn, InlineWorker, play } from './editor-support.ts';

/** Quorums by hand, without the exercises that take most of the bots' time. */
function quorums() {
  const lesson = builtIn(34);
  const exercises = lesson.slides.filter(({ kind }) => kind === 'exercise' || kind === 'reveal');
  lesson.slides = lesson.slides.filter((slide) => !exercises.includes(slide));
  for (const { id } of exercises) delete lesson.words.slides[id];
  return lesson;
}

let id = '';
beforeEach(() => {
  vi.stubGlobal('Worker', InlineWorker);
  Element.prototype.scrollIntoView ??= () => undefined;
});
afterEach(() => {
  for (const draft of listDrafts()) deleteDraft(draft.id);
  vi.unstubAllGlobals();
});

const stored = () => JSON.parse(loadDraft(id));
const type = (label: string | RegExp, value: string) =>
  fireEvent.input(screen.getByLabelText(label), { target: { value } });
const press = async (text: string | RegExp) => fireEvent.click(await screen.findByText(text));
const list = () => within(screen.getByLabelText('Slides', { selector: 'nav' }));
const wall = () => screen.getByLabelText('The slide on the wall');
const notice = () => screen.getByLabelText('To reread', { selector: 'section' });
const marked = () =>
  list()
    .queryAllByLabelText('To reread')
    .map((mark) => Number(mark.parentElement.firstElementChild.textContent));
const openSlide = (number: number) => fireEvent.click(list().getByText(String(number)));

async function open(): Promise<ReturnType<typeof render>> {
  id = draftFromBuiltIn(quorums());
  const shown = render(DraftEditor, { id, json: loadDraft(id) });
  await screen.findByText('Ready to teach.');
  return shown;
}

async function openSettings(): Promise<void> {
  await fireEvent.click(screen.getByLabelText('The experiment'));
  const settings = screen.getAllByText(/^Settings: /)[0].closest('details');
  settings.open = true;
  await fireEvent(settings, new Event('toggle'));
}

async function setQuorums(): Promise<void> {
  await openSettings();
  for (const label of ['Write quorum (W)', 'Read quorum (R)'])
    await fireEvent.change(screen.getByLabelText(label), { target: { value: '3' } });
}

async function chooseSystem(title: RegExp): Promise<void> {
  await fireEvent.click(screen.getByLabelText('The experiment'));
  const system = screen.getByLabelText<HTMLSelectElement>('System');
  await fireEvent.change(system, {
    target: { value: within(system).getByText<HTMLOptionElement>(title).value },
  });
}

const confirm = () => press('I have checked this slide');

async function acceptAnswer(choice = 'Only the read'): Promise<void> {
  await fireEvent.click(within(screen.getByLabelText('Which answer is right?')).getByText(choice));
  await screen.findByText(/./, { selector: '[role=status][aria-busy=false] b' }, { timeout: 20_000 });
  await fireEvent.click(screen.getByLabelText('Slides', { selector: 'input' }));
}

test('other quorums mark the slides of that run, which say what changed, and leave the teacher’s words', async () => {
  await open();
  await setQuorums();
  await acceptAnswer();
  expect(marked()).toEqual([1, 2, 3, 4, 7]);

  await openSlide(4);
  for (const change of [
    'Write quorum (W) was 2, and is now 3.',
    'Read quorum (R) was 4, and is now 3.',
    'The right answer was “Only the write”, and is now “Only the read”.',
    'The outcome of “Write blue” at n1 was success, and is now unanswered',
  ])
    expect(notice().textContent).toContain(change);
  expect(screen.getByLabelText(/^n1’s request/).value).toMatch(/^Write blue \(W\s=\s3\)$/);
  const { words } = stored();
  expect(words.headline).toBe('Only the write succeeds.');
  expect(words.slides.cost.cards.n5.button).toMatch(/^Read \(R\s=\s3\)$/);
  // The closing question's cluster has settings of its own.
  expect(words.slides.apply.cards).toEqual(quorums().words.slides.apply.cards);
});

test('another system marks the slides about it, and labels lose a setting that it lacks', async () => {
  await open();
  await chooseSystem(/^etcd/);
  expect(screen.getByRole('alert').textContent).toMatch(/settings were removed.*now read .*“Write blue”/);
  await acceptAnswer();
  await press('Go through the 6 slides');
  expect(marked()).toEqual([0, 1, 2, 3, 4, 7]);
  await openSlide(1);
  expect(within(notice()).getAllByText('The system was Dynamo (2007), and is now etcd (Raft).')).toHaveLength(
    1,
  );
  expect(stored().words.slides.summary.cards).toEqual(quorums().words.slides.summary.cards);
});

test('a confirmed slide stays confirmed after a reload, and Undo takes back both that and the change', async () => {
  const first = await open();
  await setQuorums();
  await acceptAnswer();
  await openSlide(1);
  await type('Caption', 'Here W = 3 and R = 3.');
  expect(marked()).toContain(1);
  await confirm();
  expect(marked()).toEqual([2, 3, 4, 7]);
  await press('Undo');
  expect(marked()).toEqual([1, 2, 3, 4, 7]);
  await fireEvent.click(screen.getByLabelText('Redo'));

  first.unmount();
  render(DraftEditor, { id, json: loadDraft(id) });
  await vi.waitFor(() => expect(marked()).toEqual([2, 3, 4, 7]));
  await openSettings();
  await fireEvent.change(screen.getByLabelText('Write quorum (W)'), { target: { value: '2' } });
  await fireEvent.change(screen.getByLabelText('Read quorum (R)'), { target: { value: '4' } });
  await acceptAnswer('Only the write');
  expect(marked()).toEqual([1]);
});

test('a change made before the bots have first finished is still noticed', async () => {
  const waiting: (() => void)[] = [];
  vi.stubGlobal(
    'Worker',
    class extends InlineWorker {
      postMessage(json: string): void {
        if (waiting.push(() => super.postMessage(json)) > 1) super.postMessage(json);
      }
    },
  );
  id = draftFromBuiltIn(quorums());
  render(DraftEditor, { id, json: loadDraft(id) });
  await setQuorums();
  waiting[0]();
  await acceptAnswer();
  expect(marked()).toEqual([1, 2, 3, 4, 7]);
});

test('a rewritten outcome gets a true rule when its slide is confirmed, and the lesson can be taught anyway', async () => {
  await open();
  await setQuorums();
  await acceptAnswer();
  await screen.findByText(/Slide 3: its outcome is not true/);
  await press('Show me');
  await type(/^Outcome/, 'The write is not confirmed, and the read returns orange.');
  await confirm();
  await screen.findByText('4 slides to reread.');
  await vi.waitFor(() => expect(screen.getByText('Teach').closest('button').disabled).toBe(false));
  expect(play(stored()).problem).toBeNull();
  expect(screen.queryByText('Ready to teach.')).toBeNull();

  await press('Teach');
  const dialog = within(screen.getByText('Teach anyway').closest('dialog'));
  await fireEvent.click(dialog.getByText(/Only the write succeeds/));
  expect(screen.getByLabelText(/^Headline/).value).toBe('Only the write succeeds.');
  await fireEvent.click(screen.getByText('Share', { selector: 'button *' }));
  screen.getByText(/^The words of these 4 slides were written for a different run/);
});

test('a slide that ends differently is confirmed with one press', async () => {
  await open();
  await setQuorums();
  await acceptAnswer();
  await openSlide(4);
  expect(notice().textContent).toContain('Reread every text of this slide');
  await confirm();
  expect([document.querySelector('dialog[open]'), marked()]).toEqual([null, [1, 2, 3, 7]]);
});

test('typing shows on the slide while the bots have not answered, and a click on its words finds their field', async () => {
  await open();
  await openSlide(4);
  vi.spyOn(InlineWorker.prototype, 'postMessage').mockImplementation(() => undefined);
  await type(/^Headline/, '<b>Typed</b> at once');
  Range.prototype.getClientRects ??= () => [] as unknown as DOMRectList;
  for (const [text, label] of [
    ['<b>Typed</b> at once', /^Headline/],
    [/^Group A has the two copies/, /^Why, in one sentence/],
    ['Read (R = 4)', /^n5’s request/],
    ['Neither', 'Choice 4'],
  ] as const) {
    await fireEvent.click(within(wall()).getAllByText(text)[0]);
    expect(document.activeElement).toBe(screen.getByLabelText(label));
  }
  vi.restoreAllMocks();
});

test('a new closing question leaves nothing of the old one, and marks only the summary', async () => {
  await open();
  await openSlide(5);
  await press('Replace with a new question');
  await type('The new case', 'Is W = 1 and R = 1 safe?');
  await type('Answer 1', 'Yes');
  await type('Answer 2', 'No');
  expect(wall().textContent).toContain('Is W = 1 and R = 1 safe?');
  expect(wall().textContent).not.toContain('orange');
  await openSlide(6);
  await type('Why that is right', 'The two sets need not overlap.');
  await vi.waitFor(() =>
    expect(screen.getByText(/no answer is marked/).getAttribute('aria-busy')).toBe('false'),
  );
  await press('Show me');
  await fireEvent.click(screen.getByLabelText('Right answer: Answer 2'));
  await screen.findByText('1 slide to reread.', { selector: '[aria-busy=false] *' });
  expect(marked()).toEqual([7]);
  const { apply, words } = stored();
  expect(apply).toEqual({ expected: 1 });
  expect(Object.keys(words.slides).filter((name) => /apply|linearizable/.test(name))).toEqual([]);

  await fireEvent.click(screen.getByLabelText('Right answer: Answer 1'));
  await screen.findByText('2 slides to reread.');
  expect(marked()).toEqual([6, 7]);
});

test('looking at every slide changes nothing, and a damaged record of facts marks nothing', async () => {
  id = draftFromBuiltIn(quorums());
  const json = loadDraft(id);
  localStorage.setItem(`quorum-call:checked-facts:${id}`, '{"result":[{"kind":7}]}');
  render(DraftEditor, { id, json });
  await screen.findByText('Ready to teach.');
  for (let number = 1; number <= 7; number++) await openSlide(number);
  expect([loadDraft(id), marked()]).toEqual([json, []]);
  deleteDraft(id);
  expect(localStorage.getItem(`quorum-call:checked-facts:${id}`)).toBeNull();
});

test('a damaged draft names the place, and stays stored', async () => {
  const json = JSON.stringify({ ...quorums(), slides: 7 });
  saveDraft('draft-1', json);
  render(Editor, { id: 'draft-1' });
  expect((await screen.findByRole('alert')).textContent).toMatch(/cannot be shown: .*slides: /);
  expect(loadDraft('draft-1')).toBe(json);
});

test('every setting and option that a form offers has a plain name, unlike the others of its system', () => {
  for (const { id: system, knobs, options = [] } of currentEngine.systems) {
    const offered = knobs.filter(({ forScripts }) => forScripts !== true).map(({ name }) => name);
    const names = offered.map((name) => settingName(system, name));
    expect(offered.filter((name, i) => names[i] === name)).toEqual([]);
    expect(new Set(names).size).toBe(names.length);
    const chosen = options.filter(({ kind }) => kind === 'choice' || kind === 'integer');
    expect(chosen.filter(({ name }) => optionName(name) === name)).toEqual([]);
  }
});
