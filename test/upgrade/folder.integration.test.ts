import path from 'node:path';
import { startApp, temporaryFolder } from '../support/app.ts';
import { unpackFixtures } from '../support/fixture-files.ts';
import { clockSetTo } from '../support/set-date.ts';
import { testStoredClasses } from './stored-classes.ts';

async function serve(fixture: string, date: number): Promise<string> {
  const folder = await temporaryFolder();
  unpackFixtures(path.join(fixture, 'data'), folder);
  return (await startApp({ folder, clock: clockSetTo(date) })).url;
}

testStoredClasses('folder', serve);
