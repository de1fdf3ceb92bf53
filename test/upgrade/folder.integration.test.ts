import path from 'node:path';
import { describe } from 'vitest';
import { startApp, temporaryFolder } from '../support/app.ts';
import { unpackFixtures } from '../support/fixture-files.ts';
import { clockSetTo } from '../support/set-date.ts';
import { testClassesOf020 } from './classes-0.2.0.ts';
import { testClassesOf032 } from './classes-0.3.2.ts';
import { testClassesOf040 } from './classes-0.4.0.ts';
import { testClassesOf050 } from './classes-0.5.0.ts';
import { testClassesOf060 } from './classes-0.6.0.ts';
import { testClassesOf070 } from './classes-0.7.0.ts';
import { testClassesOf080 } from './classes-0.8.0.ts';

async function serve(fixture: string, date: number): Promise<string> {
  const folder = await temporaryFolder();
  unpackFixtures(path.join(fixture, 'data'), folder);
  return (await startApp({ folder, clock: clockSetTo(date) })).url;
}

describe('classes that version 0.2.0 left in a data folder', () => testClassesOf020('folder', serve));
describe('classes that version 0.3.2 left in a data folder', () => testClassesOf032('folder', serve));
describe('classes that version 0.4.0 left in a data folder', () => testClassesOf040('folder', serve));
describe('classes that version 0.5.0 left in a data folder', () => testClassesOf050('folder', serve));
describe('classes that version 0.6.0 left in a data folder', () => testClassesOf060('folder', serve));
describe('classes that version 0.7.0 left in a data folder', () => testClassesOf070('folder', serve));
describe('classes that version 0.8.0 left in a data folder', () => testClassesOf080('folder', serve));
