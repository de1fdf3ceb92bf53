import type { Chapter } from '../../../../shared/analysis/narrative/chapters.ts';
import type { PastQuestion } from '../../../../shared/wire/past-question.ts';
import type { RecordedLesson } from '../../../../shared/wire/recorded-lesson.ts';
import type { Names } from '../analysis/csv.ts';
import type { AnalysisResult, Script } from '../analysis/analysed-run.ts';
import type { KeyMoment } from '../../moments/key-moments.ts';
import type { Packed } from './packed.ts';

/** A picture as a data URL, with its text equivalent. Pixels of the page. */
export type Still = {
  readonly url: string;
  readonly width: number;
  readonly height: number;
  readonly description: string;
};

/** A chapter of the run. In a long story only some have a picture. */
export type Figure = Chapter & { readonly still: Still | null };

/** The replay as a report has it inside. `engine`: the file of the recording's own engine; null where that is the program's. */
export type Enclosed = {
  readonly script: string;
  readonly style: string;
  readonly engine: string | null;
  readonly recording: Packed;
};

/** The content of a report. `names`: null unless somebody chose to tell who sat where. */
export type ReportContent = {
  readonly script: Script;
  readonly lesson: RecordedLesson | null;
  readonly analysed: AnalysisResult;
  readonly moments: readonly KeyMoment[];
  readonly names: Names | null;
  readonly figures: readonly Figure[];
  /** What the class was asked; nothing where this browser is not the instructor's. */
  readonly questions: readonly PastQuestion[];
  /** The replay itself; null where it could not be had. */
  readonly replay: Enclosed | null;
};
