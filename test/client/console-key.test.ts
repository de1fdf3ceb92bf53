import { beforeEach, expect, test, vi } from 'vitest';
import { InstructorKey, readKey } from '#client/src/net/instructor-key.ts';

const SECRET = 'u5fPfsTcIgajCFJ2H-uOa-6cOPg8HR40iYBLd7Vf9Pk';
const key = new InstructorKey('K7M2QD');

const FRESH = 'another-secret-of-some-length';
const NO_FRAGMENT = { hash: '' } as Location;
const closeTab = () => sessionStorage.clear();

beforeEach(() => {
  localStorage.clear();
  closeTab();
});

test('a key from the fragment is kept once the room took it, and found again without it', () => {
  const place = { hash: `#${SECRET}`, pathname: '/console/K7M-2QD', search: '' } as Location;
  expect(key.read(place)).toBe(SECRET);
  expect(key.read({ ...place, hash: '' })).toBeNull();
  key.accept(SECRET, place);
  expect(key.read({ ...place, hash: '' })).toBe(SECRET);
  expect(key.read({ ...place, hash: '#another-secret-of-some-length' })).toBe(
    'another-secret-of-some-length',
  );
  expect(new InstructorKey('ABCDEF').read({ ...place, hash: '' })).toBeNull();
});

test('the private link carries the key in the fragment, which no server is sent', () => {
  const link = new URL(key.linkTo(SECRET, 'http://class.test'));
  expect(link.pathname).toBe('/console/K7M2QD');
  expect(link.hash).toBe(`#${SECRET}`);
});

test('the link is kept until the key is changed', () => {
  expect(key.isSaved(SECRET)).toBe(false);
  key.markSaved(SECRET);
  expect(key.isSaved(SECRET)).toBe(true);
  expect(key.isSaved('another-secret-of-some-length')).toBe(false);
});

test('a link does not shorten the life of a key that is stored already', () => {
  key.store(SECRET);
  key.accept(SECRET, NO_FRAGMENT);
  closeTab();
  expect(key.known).toBe(SECRET);
});

test('a new link is used instead of an outdated stored key, but is not remembered', () => {
  key.store(SECRET);
  key.accept(FRESH, NO_FRAGMENT);
  expect([key.known, key.lifetime]).toEqual([FRESH, 'tab']);
  closeTab();
  expect(key.known).toBe(SECRET);
});

test.each([
  ['remembered', () => key.store(SECRET), FRESH],
  ['from a link', () => key.accept(SECRET, NO_FRAGMENT), null],
])('once its link is saved, a changed key lasts as long as the one before: %s', (_, keep, left) => {
  keep();
  key.replace(FRESH);
  closeTab();
  expect(key.known).toBe(FRESH);
  key.markSaved(FRESH);
  expect([key.known, key.isSaved(FRESH)]).toEqual([FRESH, true]);
  closeTab();
  expect(key.known).toBe(left);
});

test('a closed tab that is reopened has no key that was forgotten meanwhile', () => {
  key.accept(SECRET, NO_FRAGMENT);
  const closed = Object.keys(sessionStorage).map((name) => [name, sessionStorage.getItem(name)]);
  key.forget();
  for (const [name, text] of closed) sessionStorage.setItem(name, text);
  expect(key.known).toBeNull();
});

test('a frame of a solo class does not take its tab’s keys for forgotten', async () => {
  key.accept(SECRET, NO_FRAGMENT);
  vi.resetModules();
  (await import('#client/src/ui/storage.ts')).keepInMemory('ABCDEF');
  const { dropForgottenSecrets } = await import('#client/src/net/instructor-key.ts');
  expect(dropForgottenSecrets()).toEqual([]);
});

test('a pasted link, fragment or key is read; anything else is not', () => {
  expect(readKey(` http://x/console/K7M-2QD#${SECRET} `)).toBe(SECRET);
  expect(readKey(`#${SECRET}`)).toBe(SECRET);
  expect(readKey(SECRET)).toBe(SECRET);
  expect(readKey('K7M-2QD')).toBeNull();
  expect(readKey('')).toBeNull();
});
