import { mainChapters } from '../../../../shared/analysis/narrative/chapters.ts';
import type { Header } from '../../../../shared/engine/header.ts';
import { ENGINE_NUMBER } from '../../../../shared/engine/number.ts';
import { playedBy } from '../../../../shared/engine/released.ts';
import type { Recording } from '../../../../shared/recording/recording.ts';
import { Replay } from '../../../../shared/recording/replay.ts';
import { recallChapters } from '../analysis/recall.ts';
import { drawStill } from './still.ts';
import type { Enclosed, Figure } from './content.ts';
import { pack } from './packed.ts';
import { serverPath } from '../../ui/server-path.ts';

/** In a longer story, only the main partition has pictures. */
const PICTURES_MAX = 8;

/** The chapters of a run, with the stage at the moment that each describes. */
export async function drawFigures(recording: Recording, recordingText: string): Promise<Figure[]> {
  const chapters = await recallChapters(recordingText);
  const pictured = chapters.length <= PICTURES_MAX ? chapters : mainChapters(chapters);
  const replay = new Replay(recording);
  const figures: Figure[] = [];
  for (const chapter of chapters) {
    const still = pictured.includes(chapter) ? await drawStill(replay.seek(chapter.at, Infinity)) : null;
    figures.push({ ...chapter, still });
  }
  return figures;
}

/**
 * Fetches the replay's program from this server, and the recording's engine where that is another one, and encloses the
 * recording in it. Throws where the server has none.
 */
export async function encloseReplay({ engine }: Header, recordingText: string): Promise<Enclosed> {
  const number = playedBy(engine);
  const [script, style, engineFile] = await Promise.all([
    fetchText(serverPath('/report/replay.js')),
    fetchText(serverPath('/report/replay.css')),
    number === ENGINE_NUMBER ? null : fetchText(serverPath(`/engines/${number}.js`)),
  ]);
  return { script, style, engine: engineFile, recording: await pack(recordingText) };
}

async function fetchText(address: string): Promise<string> {
  const response = await fetch(address);
  if (!response.ok || response.headers.get('content-type')?.includes('html')) throw new Error(address);
  return response.text();
}
