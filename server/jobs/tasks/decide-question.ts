import type { ClusterMoment } from '#shared/teaching/questions/asked-question.ts';
import { decide } from '#shared/teaching/guidance/decide.ts';
import type { Ruling, Undecided } from '#shared/teaching/guidance/ruling.ts';
import type { Question, Topic } from '#shared/teaching/questions/question.ts';
import { recordingOf, type RecordedRun } from './recorded-run.ts';

type Input = {
  readonly question: Question;
  readonly topic: Topic;
  readonly asked: ClusterMoment;
  readonly run: RecordedRun;
};

/** One cluster's answer to one of the guide's questions. Throws StoreError. */
export function decideQuestion({ question, topic, asked, run }: Input): Ruling | Undecided {
  return decide(question, topic, asked, recordingOf(run), run.now);
}
