import { HeaderError } from '#shared/engine/header.ts';
import { FileTextError } from '#shared/base/file-text.ts';
import { readImported } from '#shared/recording/imported.ts';
import type { Damage } from '#shared/recording/read.ts';
import type { RecordedLesson } from '#shared/wire/recorded-lesson.ts';
import { loadEngine } from '../../net/load-engine.ts';
import { fetchClassResource } from '../../net/membership.ts';
import { fetchRecordedLesson } from '../../net/recordings.ts';
import { readRecordingFile } from '../../ui/read-file.ts';
import { replayWords as words } from './words.ts';
import { ReplayRun } from './replay-run.svelte.ts';

/** An opened recording: the part of it that can be played, its damage in words, and what an editor did to it. */
export type OpenedRecording = {
  readonly run: ReplayRun | null;
  readonly errorMessage: string | null;
  readonly note?: string;
  /** Known only for a recording of this server. */
  readonly lesson?: RecordedLesson | null;
};

/** Opens what somebody dropped or chose. */
export async function openFile(file: File): Promise<OpenedRecording> {
  try {
    const { text, isClean } = await readRecordingFile(file);
    return await openText(text, isClean);
  } catch (error) {
    if (!(error instanceof FileTextError)) throw error;
    return { run: null, errorMessage: words.unreadable(file.name, error.message) };
  }
}

/** Opens a recording's text, whatever it holds: files come from anywhere. `isClean`: all of it was UTF-8. */
export async function openText(text: string, isClean = true): Promise<OpenedRecording> {
  const { recording, damage, repairs } = readImported({ text, isClean });
  if (recording === null)
    return { run: null, errorMessage: `${describeDamage(damage)} ${words.unplayable}`.trim() };
  try {
    await loadEngine(recording.header);
    const run = new ReplayRun(recording);
    const errorMessage =
      damage === null
        ? null
        : `${describeDamage(damage)} ${words.playable(recording.entries.length, run.end)}`;
    return { run, errorMessage, ...(repairs.length === 0 ? {} : { note: words.repaired(repairs) }) };
  } catch (error) {
    // A header may be well-formed and still name what only a later version knows; a checkpoint may be forged.
    const why = error instanceof HeaderError || error instanceof Error ? error.message : String(error);
    return { run: null, errorMessage: words.tooNew(why) };
  }
}

/** Fetches a recording from this server. */
export async function openStored(id: string): Promise<OpenedRecording> {
  try {
    // With its damage, which the replay tells of.
    const response = await fetchClassResource(id, `/api/recordings/${encodeURIComponent(id)}?whole`, true);
    if (response.status === 401) return { run: null, errorMessage: words.notYours };
    if (response.status === 403) return { run: null, errorMessage: words.membersOnly };
    if (!response.ok)
      return { run: null, errorMessage: response.status === 404 ? words.notFound : words.unreachable };
    const [opened, lesson] = await Promise.all([openText(await response.text()), fetchRecordedLesson(id)]);
    return { ...opened, lesson };
  } catch {
    return { run: null, errorMessage: words.unreachable };
  }
}

function describeDamage(damage: Damage | null): string {
  if (damage === null) return '';
  return damage.torn ? `${words.damage(damage)} ${words.torn}` : words.damage(damage);
}
