import { cleanup, fireEvent, render, screen, within } from '@testing-library/svelte';
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { browserStudent } from '#client/src/features/browser-data/browser-student.svelte.ts';
import { workspaceOf } from '#client/src/features/challenges/workspace.svelte.ts';
import LeaveDialog from '#client/src/features/shared-browser/LeaveDialog.svelte';
import ReturningStudent from '#client/src/features/shared-browser/ReturningStudent.svelte';
import SaveButton from '#client/src/features/story/saving/SaveButton.svelte';
import JoinCard from '#client/src/pages/student/join/JoinCard.svelte';
import { SeatToken } from '#client/src/pages/student/state/token.ts';
import { listStorage, readStorage, writeStorage } from '#client/src/ui/storage.ts';
import { fixturesOf, readJson, releasesSince } from '../upgrade/fixtures.ts';
import { ownStoryOf, storyOf } from './story-fixture.ts';

const SEAT = { code: 'K7M2QD', token: 'a-token-of-twenty-letters' };
const ADA = {
  name: 'Ada',
  'student-id': 's1',
  'seat:K7M2QD': SEAT.token,
  'seat:B4B4B4': 'another-token-of-ada-s',
  'latest-seat': 'K7M2QD',
  'challenge:single:source': '// Ada’s node',
  'challenge:single:class:K7M2QD': '// Ada’s entry',
  'homework@/:name': 'Ada',
};
/** A teacher may have used the same computer. */
const NOT_A_STUDENTS = { theme: 'dark', 'draft:1': '{}', 'sign-in': 'token' };

const stored = () =>
  listStorage('')
    .flatMap(({ name }) => (name === 'departure' ? [] : [name]))
    .sort();
const press = async (name: string) => fireEvent.click(await screen.findByRole('button', { name }));
const expectOnlyTheTeachersData = () => expect.poll(stored).toEqual(Object.keys(NOT_A_STUDENTS).sort());

beforeEach(() => {
  for (const [name, text] of Object.entries({ ...ADA, ...NOT_A_STUDENTS })) writeStorage(name, text);
  vi.stubGlobal('fetch', () => Promise.reject(new TypeError('the server is down')));
  vi.stubGlobal(
    'IDBFactory',
    class {
      databases() {}
    },
  );
  vi.stubGlobal('indexedDB', { databases: async () => [] });
});

afterEach(() => {
  cleanup();
  vi.useRealTimers();
  vi.unstubAllGlobals();
  localStorage.clear();
  sessionStorage.clear();
  history.replaceState(null, '', '/');
});

describe('leaving', () => {
  const openDialog = (exit: string, release = async () => ({ ok: false })) =>
    render(LeaveDialog, { exit, seat: SEAT, release, onclose() {} });

  test.each(releasesSince('0.5.0'))('removes all that release %s stored of a student', async (version) => {
    const fixture = readJson(fixturesOf(version), 'browser/student.json');
    for (const { name, value } of fixture.storage.localStorage) localStorage.setItem(name, value);
    for (const [name, value] of Object.entries(fixture.sessionStorage)) sessionStorage.setItem(name, value);
    openDialog('clear');
    await press('Clear this browser');
    await expectOnlyTheTeachersData();
    expect(listStorage('', 'tab')).toEqual([]);
  });

  test('keeps a block, also for an extra seat, until the server has lifted it', () => {
    new SeatToken(SEAT.code, '').noteBlock();
    browserStudent.giveUp();
    const tokens = () => ['', '?seat=new'].map((search) => new SeatToken(SEAT.code, search).value);
    expect(tokens()).toEqual([SEAT.token, SEAT.token]);
    new SeatToken(SEAT.code, '').value = null;
    expect(tokens()).toEqual([null, null]);
  });

  test('does not wait for a server that never answers', async () => {
    vi.useFakeTimers();
    openDialog('clear', () => new Promise(() => {}));
    await fireEvent.click(screen.getByRole('button', { name: 'Clear this browser' }));
    await vi.advanceTimersByTimeAsync(2000);
    expect(readStorage('seat:K7M2QD')).toBe(null);
  });

  test('one class offers to save it, and keeps the other classes and programs', async () => {
    openDialog('leave');
    screen.getByRole('button', { name: 'Save my class' });
    await press('Leave');
    await expect.poll(() => readStorage('seat:K7M2QD')).toBe(null);
    const gone = Object.keys(ADA).filter((name) => readStorage(name) === null);
    expect(gone).toEqual(['name', 'student-id', 'seat:K7M2QD', 'challenge:single:class:K7M2QD']);
  });

  test('one class on a shared computer removes the rest too', async () => {
    openDialog('leave');
    await fireEvent.click(screen.getByRole('checkbox', { name: /^Shared computer/ }));
    await press('Leave');
    await expectOnlyTheTeachersData();
  });

  test('with an erasure that the server has not confirmed keeps the seat, and says so', async () => {
    openDialog('erase');
    await press('Erase and leave');
    await screen.findByText(/didn’t confirm that your marks are erased/);
    expect(readStorage('seat:K7M2QD')).toBe(SEAT.token);
  });

  test('says if homework is left, and then removes the rest', async () => {
    vi.stubGlobal('indexedDB', { databases: () => Promise.reject(new DOMException('', 'UnknownError')) });
    openDialog('clear');
    await press('Clear this browser');
    await screen.findByText(/Couldn’t remove the homework/);
    await press('Clear this browser');
    await expect.poll(() => readStorage('name')).toBe(null);
  });

  test('an extra seat for a rehearsal leaves the browser’s student alone', () => {
    history.replaceState(null, '', '/j/K7M2QD?seat=new');
    const token = new SeatToken(SEAT.code, location.search);
    token.value = 'the-token-of-this-tab';
    const before = stored();
    browserStudent.leaveClass(SEAT.code);
    expect([token.value, stored()]).toEqual([null, before]);
  });

  test('forgets a program and a seat that are only in memory', () => {
    expect(workspaceOf('single').draft.source).toContain('Ada');
    vi.stubGlobal('localStorage', undefined);
    const token = new SeatToken('C5C5C5', '');
    token.value = SEAT.token;
    browserStudent.giveUp();
    expect(token.value).toBe(null);
    expect(workspaceOf('single').draft.source).not.toContain('Ada');
  });
});

describe('another tab', () => {
  test.each(['storage', 'pageshow', 'visibilitychange'])('starts afresh at %s', (event) => {
    browserStudent.takeOver();
    onTestFinished(browserStudent.follow());
    const before = browserStudent.departures;
    writeStorage('asks', 'Ada’s pending write', 'tab');
    dispatchEvent(new Event(event));
    expect(browserStudent.departures).toBe(before);
    writeStorage('departure', 'elsewhere');
    dispatchEvent(new Event(event));
    expect([browserStudent.departures, readStorage('asks', 'tab')]).toEqual([before + 1, null]);
  });

  test('that was not loaded drops the earlier student’s requests, and keeps the next one’s', () => {
    writeStorage('asks', 'Ada’s', 'tab');
    writeStorage('departure', 'elsewhere');
    void new SeatToken(SEAT.code, '');
    expect(readStorage('asks', 'tab')).toBe(null);
    writeStorage('asks', 'Cy’s', 'tab');
    void new SeatToken(SEAT.code, '');
    expect(readStorage('asks', 'tab')).toBe('Cy’s');
  });

  test('is told directly where storage is blocked', async () => {
    vi.stubGlobal('localStorage', undefined);
    onTestFinished(browserStudent.follow());
    const heard = new Promise((resolve) => (new BroadcastChannel('departure').onmessage = resolve));
    browserStudent.giveUp();
    await expect(heard).resolves.toBeDefined();
  });
});

describe('joining in a browser that knows Ada', () => {
  async function joinAs(name: string, studentId?: string) {
    const onjoin = vi.fn();
    const flags = { closed: false, joining: false, waiting: false };
    render(JoinCard, { code: 'C5C5C5', typed: '', codeError: null, refused: null, ...flags, onjoin });
    await screen.findByRole('button', { name: /^Not Ada/ }, { timeout: 10_000 });
    await fireEvent.input(screen.getByLabelText('Your name'), { target: { value: name } });
    if (studentId)
      await fireEvent.input(screen.getByLabelText('Student ID or email'), { target: { value: studentId } });
    await fireEvent.submit(document.querySelector('form'));
    return onjoin;
  }

  test('asks Ada nothing', async () => {
    expect(await joinAs('ada ')).toHaveBeenCalledWith('C5C5C5', 'ada ', 's1');
  });

  test('gives somebody else neither her ID nor her classes', async () => {
    const onjoin = await joinAs('Cy');
    expect(onjoin).not.toHaveBeenCalled();
    await press('That was somebody else');
    await expect.poll(() => onjoin.mock.calls).toEqual([['C5C5C5', 'Cy', undefined]]);
    expect(stored()).toEqual([...Object.keys(NOT_A_STUDENTS), 'name'].sort());
  });

  test('asks another Ada, who has her own ID', async () => {
    const onjoin = await joinAs('Ada', 's2');
    await press('That was somebody else');
    await expect.poll(() => onjoin.mock.calls).toEqual([['C5C5C5', 'Ada', 's2']]);
  });

  test('keeps everything if Ada only has a new nickname', async () => {
    const before = stored();
    const onjoin = await joinAs('Countess');
    await press('That was me');
    expect([onjoin.mock.calls, stored()]).toEqual([[['C5C5C5', 'Countess', 's1']], before]);
  });
});

describe('the start page', () => {
  test('lists each class that the server still has, newest first', async () => {
    writeStorage('seat:C5C5C5', 'the-token-of-an-expired-class');
    const classes = {
      K7M2QD: { id: 'one', name: 'Week 1', opened: '2026-03-02T12:00:00Z', isOver: true, studentName: 'Ada' },
      B4B4B4: {
        id: 'two',
        name: null,
        opened: '2026-03-09T12:00:00Z',
        isOver: false,
        studentName: 'Countess',
      },
    };
    vi.stubGlobal('fetch', async (url: string) => {
      const found = classes[url.split('/')[3]];
      return Response.json(found ?? {}, { status: found ? 200 : 404 });
    });
    render(ReturningStudent);
    const items = await screen.findAllByRole('listitem');
    expect(items.map((item) => item.textContent.replace(/\s+/g, ' '))).toEqual([
      expect.stringMatching(/B4B-4B4.*Mar (9|10), 2026.*Joined as Countess/),
      expect.stringMatching(/Week 1.*Mar [23], 2026/),
    ]);
    expect(items.map((item) => within(item).getByRole('link').getAttribute('href'))).toEqual([
      '/j/B4B4B4',
      '/replay/one',
    ]);
  });

  test('offers a way out while the server is down', async () => {
    render(ReturningStudent);
    await fireEvent.click(screen.getByRole('button', { name: /^Not Ada/ }));
    await press('Clear this browser');
    await expectOnlyTheTeachersData();
  });
});

test.each([
  ['unreachable', 'Couldn’t prepare the file'],
  [{ story: storyOf([]), own: ownStoryOf(), seat: SEAT }, 'Nothing to save yet'],
])('saving claims no file when there is none', async (result, title) => {
  render(SaveButton, { request: async () => result });
  await press('Save my class');
  await screen.findByRole('heading', { name: title });
});
