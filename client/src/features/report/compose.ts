import { mainChapters } from '../../../../shared/analysis/narrative/chapters.ts';
import { ENGINE_NUMBER } from '../../../../shared/engine/number.ts';
import { playedBy } from '../../../../shared/engine/released.ts';
import type { Recording } from '../../../../shared/recording/recording.ts';
import { Replay } from '../../../../shared/recording/replay.ts';
import { recordingText } from '../../../../shared/recording/recording-text.ts';
import { listActsAround } from '../../net/classes.ts';
import { loadEngine } from '../../net/load-engine.ts';
import { fetchRecordedLesson, fetchRecording } from '../../net/recordings.ts';
import { judgeRecording, recallChapters } from '../analysis/recall.ts';
import { drawStill } from './still.ts';
import type { EnclosedPlayer, Figure, ReportContent, ReportedRun } from './content.ts';
import { pack } from './packed.ts';
import { serverPath } from '../../ui/server-path.ts';

/** In a longer story, only the main partition has pictures. */
const PICTURES_MAX = 8;

/** Adds a run's lesson, pictures and recording to its analysis. */
export async function composeRun(
  judged: Pick<ReportedRun, 'script' | 'analysed' | 'names'>,
  recording: Recording | null,
): Promise<ReportedRun> {
  const lesson = await fetchRecordedLesson(judged.script.header.id);
  if (recording === null) return { ...judged, lesson, figures: [], recording };
  const text = recordingText(recording);
  return { ...judged, lesson, figures: await drawFigures(recording, text), recording: await pack(text) };
}

/** Loads and judges the other acts of a run's class. */
export async function composeClass(own: ReportedRun): Promise<Pick<ReportContent, 'runs' | 'isPartial'>> {
  const ownId = own.script.header.id;
  const listed = await listActsAround(ownId).catch(() => null);
  if (listed === null) return { runs: [own], isPartial: true };
  const played = listed.filter(({ idle }) => idle !== true);
  const runs: ReportedRun[] = [];
  for (const { id } of played) {
    const run = id === ownId ? own : await loadRun(id).catch(() => null);
    if (run !== null) runs.push(run);
  }
  return { runs: runs.length > 0 ? runs : [own], isPartial: runs.length < played.length };
}

async function loadRun(id: string): Promise<ReportedRun | null> {
  const recording = await fetchRecording(id);
  if (recording === null) return null;
  const [judged] = await Promise.all([judgeRecording(recording), loadEngine(recording.header)]);
  return judged && composeRun({ ...judged, names: null }, recording);
}

/** The chapters of a run, with the stage at the moment that each describes. */
async function drawFigures(recording: Recording, text: string): Promise<Figure[]> {
  const chapters = await recallChapters(text);
  const pictured = chapters.length <= PICTURES_MAX ? chapters : mainChapters(chapters);
  const replay = new Replay(recording);
  const figures: Figure[] = [];
  for (const chapter of chapters) {
    const still = pictured.includes(chapter) ? await drawStill(replay.seek(chapter.at, Infinity)) : null;
    figures.push({ ...chapter, still });
  }
  return figures;
}

/** Fetches the replay player, and any older engines that the runs need. Throws if the server lacks them. */
export async function fetchPlayer(runs: readonly ReportedRun[]): Promise<EnclosedPlayer> {
  const numbers = new Set(runs.map((run) => playedBy(run.script.header.engine)));
  numbers.delete(ENGINE_NUMBER);
  const [script, style, ...engines] = await Promise.all([
    fetchText(serverPath('/report/replay.js')),
    fetchText(serverPath('/report/replay.css')),
    ...[...numbers].map((number) => fetchText(serverPath(`/engines/${number}.js`))),
  ]);
  return { script, style, engines };
}

async function fetchText(address: string): Promise<string> {
  const response = await fetch(address);
  if (!response.ok || response.headers.get('content-type')?.includes('html')) throw new Error(address);
  return response.text();
}
