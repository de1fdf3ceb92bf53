import type { PastQuestion } from '#shared/wire/past-question.ts';
import type { RecordedLesson } from '#shared/wire/recorded-lesson.ts';
import type { Names } from '../analysis/csv.ts';
import type { AnalysisResult, Script } from '#shared/analysis/analysed-run.ts';
import type { Story } from '#shared/story/model.ts';
import type { StaticStory } from '../story/saving/static-html.ts';
import type { Section } from '../story/step.ts';
import type { Packed } from './packed.ts';

/** The replay player inside a report. `engines`: the files of the older engines that its recordings need. */
export type EnclosedPlayer = {
  readonly script: string;
  readonly style: string;
  readonly engines: readonly string[];
};

/** One cluster's run in one act. `names`: null unless somebody chose to tell who sat where. */
export type ReportedRun = {
  readonly script: Script;
  readonly lesson: RecordedLesson | null;
  readonly analysed: AnalysisResult;
  readonly names: Names | null;
  /** Null if it could not be loaded. */
  readonly recording: Packed | null;
};

/** A story, its chapters in words, and those drawn. */
export type ReportedStory = Pick<StaticStory, 'chapters'> & {
  readonly style: string;
  readonly story: Story;
  readonly sections: readonly Section[];
};

export type ReportContent = {
  /** Null if it could not be loaded. */
  readonly story: ReportedStory | null;
  /** In the order in which they were played. */
  readonly runs: readonly ReportedRun[];
  /** Some of the class's recordings could not be loaded. */
  readonly isPartial: boolean;
  /** What the class was asked; nothing where this browser is not the instructor's. */
  readonly questions: readonly PastQuestion[];
  /** Null if it could not be loaded. */
  readonly player: EnclosedPlayer | null;
};
