import { lookUp } from '#shared/base/table.ts';
import { recordOf } from '#shared/boards/canvas/regions/task-records.ts';
import { groupBy } from '#shared/base/group-by.ts';
import type { ActChapter, ComparisonChapter } from '#shared/story/model.ts';
import { indexRound, type RoundSource } from '#shared/story/round.ts';
import { senderOf } from '../../../../state/own-records.ts';
import type { ActSources, OwnParts } from '../../act-story.ts';
import { roundsIn } from './played-rounds.ts';

const NO_PARTS: OwnParts = () => ({});

/** The students' strokes and plans in one chapter. A stroke names its painter, so a shared node mixes nothing up. */
export function ownParts(sources: ActSources, chapter: ActChapter): OwnParts {
  const parts =
    chapter.kind === 'comparison' ? comparisonParts(sources, chapter) : roundParts(sources, chapter);
  return (person, place) => (place.cluster === chapter.recording ? parts(person, place) : {});
}

function roundParts(sources: ActSources, chapter: ActChapter): OwnParts {
  const round =
    chapter.kind === 'round' ? roundOf(sources, chapter, chapter.round?.picture.number) : undefined;
  if (round === undefined) return NO_PARTS;
  const partOf = indexRound(round);
  const { plans = {} } = recordOf(sources.act.tasks, round.record.picture.number) ?? {};
  const painters = new Set(round.record.result.strokes.map(([, , , , , painter]) => painter));
  return (person, place) => {
    const painter = senderOf(sources.stored.roster, person, (id) => painters.has(id));
    const node = lookUp(round.record.senderNodes ?? {}, painter) ?? place.node;
    const plan = lookUp(plans, person);
    return { node, ...partOf(painter, node), ...(plan !== undefined && { plan }) };
  };
}

function comparisonParts(sources: ActSources, chapter: ComparisonChapter): OwnParts {
  const { strokeOutcomes } = sources.act;
  if (strokeOutcomes?.picture !== chapter.comparison.picture.number) return NO_PARTS;
  const strokes = roundOf(sources, chapter, strokeOutcomes.picture)?.record.result.strokes ?? [];
  const groups = new Map(strokes.toReversed().map(([, group, , , , painter]) => [painter, group]));
  const byPainter = groupBy(strokeOutcomes.strokes, ({ painter }) => painter);
  return (person) => {
    const painter = senderOf(sources.stored.roster, person, (id) => byPainter.has(id));
    const group = groups.get(painter) ?? '';
    return {
      outcomes: (byPainter.get(painter) ?? []).map(({ cell, outcomes }) => ({ cell, group, outcomes })),
    };
  };
}

function roundOf(
  sources: ActSources,
  { recording }: ActChapter,
  picture: number | undefined,
): RoundSource | undefined {
  return roundsIn(sources, sources.runOf(recording)).find(({ record }) => record.picture.number === picture);
}
