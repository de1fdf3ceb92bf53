import * as v from 'valibot';
import { serverPath } from '../../ui/server-path.ts';
import { readStorage, writeStorage } from '../../ui/storage.ts';
import { FINISHED_ENTRIES, homeworkStorageName } from './homework-data.ts';

const FinishedResult = v.pipe(v.string(), v.parseJson(), v.object({ isFinished: v.literal(true) }));

/** Remembers a built-in lesson or live round that was played to its end. Homework has its result instead. */
export function markFinished(id: string): void {
  writeStorage(markName(id), 'yes');
}

/** Whether somebody has played it to its end in this browser, as homework or not. */
export function isFinishedHere(id: string): boolean {
  if (readStorage(markName(id)) !== null) return true;
  return v.safeParse(FinishedResult, readStorage(homeworkStorageName(`result:${id}`))).success;
}

function markName(id: string): string {
  return `${FINISHED_ENTRIES}${serverPath('/')}:${id}`;
}
