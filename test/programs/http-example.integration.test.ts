import { expect, test } from 'vitest';
import { ROUTES } from '#server/http/routes/index.ts';
import { startApp } from '../support/app.ts';
import { runExample } from '../support/manual-examples.ts';

const PASSWORD = 'a password for teachers';

test('the manual’s script succeeds at every documented route, and needs no other', async () => {
  const { url } = await startApp({ env: { INSTRUCTOR_PASSWORD: PASSWORD } });
  const script = runExample('docs/reference/http.md', 'tour.mjs', { SERVER: url, PASSWORD });
  expect(await script.exitCode, script.output()).toBe(0);

  const calls = script.output().trim().split('\n');
  const nameOf = ({ method, path }) => `${method} ${path}`;
  const isCalled = (route) => {
    const pattern = new RegExp(`^${nameOf(route).replace(/:\w+/, '[^/]+')}(\\?.*)?$`);
    return calls.some((call) => pattern.test(call));
  };
  expect(ROUTES.filter(isCalled).map(nameOf)).toEqual(
    ROUTES.filter(({ doc }) => doc !== undefined).map(nameOf),
  );
});
