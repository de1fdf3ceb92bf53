import { locationOf } from '../../../../shared/classroom/recording-id.ts';
import type { Chapter, OwnPart, OwnStory, Story } from '../../../../shared/story/model.ts';
import { ownRound } from '../../../../shared/story/round.ts';
import type { PersonId } from '../../../clusters/seats/connection.ts';
import type { Place } from '../../state/classroom-state.ts';
import { pastQuestions } from '../past-questions.ts';
import { roundsIn, type StorySources } from './sources.ts';

/** A student's strokes, answers and marks in a story. A stroke names its painter, so a shared node mixes nothing up. */
export function ownStoryOf(sources: StorySources, story: Story, person: PersonId): OwnStory {
  const { roster } = sources.stored;
  const places = roster.placesOf(person);
  const parts = story.chapters.flatMap((chapter): OwnPart[] => {
    const inAct = places.filter(({ cluster }) => locationOf(cluster).act === chapter.act);
    const place = inAct.findLast(({ cluster }) => cluster === chapter.recording) ?? inAct.at(-1);
    if (place === undefined || (chapter.kind === 'round' && place.cluster !== chapter.recording)) return [];
    const seat = { chapter: chapter.id, recording: place.cluster, node: place.node };
    return [{ ...seat, ...detailsOf(sources, chapter, place, person) }];
  });
  return {
    id: story.id,
    name: roster.nameOf(person) ?? '',
    painter: person,
    questions: pastQuestions(sources.stored, { is: 'student', person }),
    parts,
    isPreparing: story.chapters.some(({ state }) => state === 'preparing'),
  };
}

function detailsOf(
  sources: StorySources,
  chapter: Chapter,
  { cluster, node }: Place,
  person: PersonId,
): Partial<OwnPart> {
  const act = sources.stored.history.all[chapter.act - 1];
  if (act === undefined || cluster !== chapter.recording) return {};
  const run = sources.runOf(cluster);
  switch (chapter.kind) {
    case 'round': {
      const number = chapter.round?.picture.number;
      const source = roundsIn(sources, act, run).find(({ record }) => record.picture.number === number);
      return source === undefined ? {} : ownRound(source, person);
    }
    case 'comparison': {
      const { strokeOutcomes } = act;
      if (strokeOutcomes?.picture !== chapter.comparison.picture.number) return {};
      const own = strokeOutcomes.strokes.filter(({ painter }) => painter === person);
      const round = roundsIn(sources, act, run).find(
        ({ record }) => record.picture.number === strokeOutcomes.picture,
      );
      const [, group = ''] = round?.record.result.strokes.find((stroke) => stroke[5] === person) ?? [];
      return { outcomes: own.map(({ cell, outcomes }) => ({ cell, group, outcomes })) };
    }
    case 'free-play':
      return { requests: run.review?.requests.filter(({ operation }) => operation.node === node) ?? [] };
    case 'lesson':
      return {};
  }
}
