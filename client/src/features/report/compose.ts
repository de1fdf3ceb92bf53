import type { Header } from '../../../../shared/engine/header.ts';
import { ENGINE_NUMBER } from '../../../../shared/engine/number.ts';
import { playedBy } from '../../../../shared/engine/released.ts';
import type { Recording } from '../../../../shared/recording/recording.ts';
import type { OperationRecord } from '../../../../shared/sim/operation.ts';
import { groupsOf } from '../../diagrams/status/groups.ts';
import type { KeyMoment } from '../../moments/key-moments.ts';
import { Chronicle } from '../../diagrams/spacetime/chronicle.ts';
import { drawStill } from './still.ts';
import type { Enclosed, Figure } from './content.ts';
import { keyMinutes } from './key-minutes.ts';
import { pack } from './packed.ts';
import { serverPath } from '../../ui/server-path.ts';

/** Draws the key minutes of a run. */
export async function drawFigures(
  recording: Recording,
  operations: readonly OperationRecord[],
  moments: readonly KeyMoment[],
): Promise<Figure[]> {
  const { nodes, network, ...header } = recording.header;
  const source = new Chronicle(recording, operations);
  const groups = groupsOf(header.groups, nodes);
  const figures: Figure[] = [];
  for (const minute of keyMinutes(moments, source.end)) {
    const still = await drawStill({ source, view: minute.view, groups, nodes, delay: network.delay });
    if (still !== null) figures.push({ ...minute, still });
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
