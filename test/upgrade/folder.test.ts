import { cp } from 'node:fs/promises';
import path from 'node:path';
import { describe } from 'vitest';
import { startApp, temporaryFolder } from '../support/app.ts';
import { testStoredClasses } from './stored-classes.ts';

describe('classes that version 0.2.0 left in a data folder', () => {
  testStoredClasses('folder', async (fixture) => {
    const folder = await temporaryFolder();
    await cp(path.join(fixture, 'data'), folder, { recursive: true });
    return (await startApp({ folder })).url;
  });
});
