// Which integration tests `.ci/run` chooses from. A name that ends in a slash stands for every test in that folder.

const browser = (...names: string[]): string[] => names.map((name) => `test/browser/${name}.test.ts`);
const integration = (folder: string, ...names: string[]): string[] =>
  names.map((name) => `test/${folder}/${name}.integration.test.ts`);

const EARLIER_RELEASES = ['test/upgrade/', 'test/engines/', ...browser('upgrade', 'upgrade-mid-course')];

const RELEASED_INTERFACES = [
  ...integration('server', 'access', 'class', 'commands', 'doors', 'http', 'lesson'),
  ...integration('teaching', 'private-notes'),
  ...integration('recording', 'programs'),
  ...integration('checker', 'check-program'),
  ...integration('lessons', 'files', 'lessons'),
];

const STORED_DATA = [
  ...integration('server', 'acts', 'backup', 'file-store', 'killed', 'people', 'recovery', 'stores'),
  ...integration('recording', 'damage'),
  ...integration('teaching', 'absence', 'marks'),
  ...integration('client', 'homework'),
];

const MAIN_JOURNEYS = browser(
  'canvas',
  'editor',
  'give-lesson',
  'homework',
  'live-class-alone',
  'player',
  'regions',
  'reload',
  'shop',
  'slow-motion',
  'student-page',
);

/** These run whatever has changed. */
export const LISTED_TESTS = [...EARLIER_RELEASES, ...RELEASED_INTERFACES, ...STORED_DATA, ...MAIN_JOURNEYS];

/** The tests of the folder and Redis stores that are not listed above. */
export const STORE_TESTS = integration(
  'server',
  'damaged-backup',
  'folder-lock',
  'hosted-redis',
  'lost-folder',
  'move',
  'on-redis',
  'one-owner',
  'owned',
  'redis-failures',
  'redis-model',
  'redis-settings',
  'reopening',
  'restart-snapshots',
  'resume-errors',
  'retention',
  'rivals',
  'semester',
  'store-outage',
);

export const filesNamedBy = (names: readonly string[], tests: readonly string[]): string[] =>
  tests.filter((test) => names.some((name) => (name.endsWith('/') ? test.startsWith(name) : test === name)));

/** Those of `tests` that a change to this file calls for: the file itself, or the tests of its system or store. */
export function testsCalledFor(changed: string, tests: readonly string[]): string[] {
  if (/^server\/(stores|owners)\//.test(changed)) return filesNamedBy(STORE_TESTS, tests);
  if (!changed.startsWith('shared/systems/')) return filesNamedBy([changed], tests);
  const ownTests = filesNamedBy([`test/systems/${changed.split('/')[2]}/`], tests);
  const testsOfEverySystem = tests.filter((test) => /^test\/systems\/[^/]+$/.test(test));
  // Code without a folder of tests, such as shared/systems/common, is used by many systems.
  return ownTests.length > 0 ? [...ownTests, ...testsOfEverySystem] : filesNamedBy(['test/systems/'], tests);
}
