import { originOf, titleOf, wordQuestion, type ExamQuestion } from '#shared/exam/wording.ts';
import { elementAt } from '#shared/practice/lists.ts';
import { joinSentences } from '#shared/text/lists.ts';
import { inScope } from '#shared/text/scope.ts';
import type { PreparedExam } from '../prepare-exam.ts';
import { t } from './messages.ts';

export type PaperKind = 'sheets' | 'key';

/** `tickValues` tells the marker what each tick earns or costs. It is empty unless the answer is a set. */
export type PaperQuestion = ExamQuestion & { readonly tickValues: string };

/** All the text of one version. It is in the exam's language, which need not be the page's. */
export type WordedPaper = {
  readonly language: string;
  readonly title: string;
  readonly keyTitle: string;
  /** Empty if the exam has only one version. */
  readonly version: string;
  readonly code: string;
  readonly nameLabel: string;
  readonly scoreLabel: string;
  readonly marking: string;
  readonly downLabel: string;
  readonly barsNote: string;
  readonly blankPageNote: string;
  readonly origin: string;
  readonly questions: readonly PaperQuestion[];
  readonly pageLabel: (page: number, pages: number) => string;
};

export function versionLetter(version: number): string {
  return String.fromCharCode('A'.charCodeAt(0) + version);
}

export function wordPaper(
  { exam, language, generator }: PreparedExam,
  version: number,
  questionsMax = Infinity,
): WordedPaper {
  return inScope({ language }, () => {
    const questions = elementAt(exam.versions, version).slice(0, questionsMax).map(wordQuestion);
    return {
      language,
      title: titleOf(exam),
      keyTitle: t('keyTitle', { title: titleOf(exam) }),
      version: exam.versions.length > 1 ? t('version', { letter: versionLetter(version) }) : '',
      code: t('code', { code: exam.code }),
      nameLabel: t('name'),
      scoreLabel: t('score', { total: exam.request.count }),
      marking: markingOf(questions),
      downLabel: t('down'),
      barsNote: t('history.bars'),
      blankPageNote: t('blankPage'),
      origin: originOf(exam, generator),
      questions: questions.map((question) => ({ ...question, tickValues: tickValuesOf(question) })),
      pageLabel: (page, pages) => inScope({ language }, () => t('page', { page, pages })),
    };
  });
}

function markingOf(questions: readonly ExamQuestion[]): string {
  const noneLabels = new Set(questions.flatMap(({ none }) => none ?? []));
  return joinSentences(
    t('marking.point'),
    questions.some(({ form }) => form === 'set') && t('marking.set'),
    ...[...noneLabels].map((none) => t('marking.none', { none })),
  );
}

function tickValuesOf({ form, choices, none }: ExamQuestion): string {
  if (form !== 'set') return '';
  const shareOf = (isRight: boolean): string => {
    const sharedBy = choices.find((choice) => choice.isRight === isRight)?.sharedBy;
    return sharedBy === 1 ? '1' : `1/${sharedBy}`;
  };
  const isNoneWrong = none !== null && !elementAt(choices, -1).isRight;
  return joinSentences(
    t('ticks.set', { gain: shareOf(true), loss: shareOf(false) }),
    isNoneWrong && t('ticks.none', { none }),
  );
}
