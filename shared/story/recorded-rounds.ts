import { isPartitioned } from '#shared/analysis/network/cuts.ts';
import { assess } from '#shared/analysis/situation.ts';
import { parseKey, type Picture } from '#shared/boards/canvas/picture.ts';
import { catchUpOf, resultOf } from '#shared/boards/canvas/results.ts';
import {
  roundCutOf,
  roundMergeOf,
  roundResultOf,
  type RoundRecord,
} from '#shared/boards/canvas/round-record.ts';
import type { Entry } from '#shared/engine/command.ts';
import type { Replay } from '#shared/recording/replay.ts';
import { isFault, isRepair } from '#shared/describe/fault-kinds.ts';

type Painting = {
  readonly picture: Picture;
  readonly firstStroke: number;
  lastStroke: number;
  firstMerge: number | null;
};

/** If it was left in its cut, its `result` is the state at the time when the class moved on. */
export type ReplayedRound = RoundRecord & { readonly isLeftInCut?: true };

/** Of the faults that follow a picture, this many can end the time in which it was revealed. */
const FAULTS_TRIED = 8;

/** Finds a recording's rounds by replaying it, where no classroom file has them. Throws ReplayError. */
export function* recordedRounds(replay: Replay): Generator<ReplayedRound> {
  const { header, entries } = replay.recording;
  const paintings = paintingsIn(entries);
  for (const [i, { picture, firstStroke, lastStroke, firstMerge }] of paintings.entries()) {
    if (!isPartitioned(replay.seek(firstStroke, Infinity).world)) continue;
    const cut = roundCutOf(replay.simulation);
    const end = (paintings[i + 1]?.firstStroke ?? replay.end + 1) - 1;
    const until = firstMerge === null ? end : firstMerge - 1;
    // The reveal is not recorded. It came once the copies had caught up, and before a merge or the next fault.
    const later = entries.filter(({ at }) => at > lastStroke && at <= until);
    const healedAt = later.find(({ command }) => isRepair(command))?.at ?? lastStroke;
    const faults = later.filter(({ at, command }) => at > healedAt && isFault(command));
    let result: RoundRecord['result'];
    let isLeftInCut = false;
    for (const at of [...faults.slice(0, FAULTS_TRIED).map((fault) => fault.at - 1), until]) {
      const simulation = replay.seek(at, Infinity);
      const isCut = isPartitioned(simulation.world);
      if (isCut && (at < until || result !== undefined)) continue;
      isLeftInCut = isCut;
      result = roundResultOf(resultOf(simulation, picture), simulation);
      if (catchUpOf(simulation, assess(simulation), picture).state !== 'running') break;
    }
    if (result === undefined) continue;
    const merge =
      firstMerge === null
        ? null
        : roundMergeOf(result, resultOf(replay.seek(end, Infinity), picture).cells, end);
    const round = { cluster: header.id, picture, cut, result, ...(merge !== null && { merge }) };
    yield isLeftInCut ? { ...round, isLeftInCut } : round;
  }
}

function paintingsIn(entries: readonly Entry[]): Painting[] {
  const paintings = new Map<number, Painting>();
  for (const { at, command } of entries) {
    const key = command.kind === 'operate' ? parseKey(command.operation.key) : null;
    if (key === null || command.kind !== 'operate') continue;
    const known = paintings.get(key.number);
    if (command.operation.kind === 'merge' && known !== undefined) known.firstMerge ??= at;
    if (command.operation.kind !== 'reserve') continue;
    const picture = { number: key.number, size: key.size };
    if (known === undefined)
      paintings.set(key.number, { picture, firstStroke: at, lastStroke: at, firstMerge: null });
    else known.lastStroke = at;
  }
  return [...paintings.values()];
}
