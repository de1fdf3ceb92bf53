import type { PastQuestion } from '#shared/wire/past-question.ts';
import { t as questionText } from '../../text/questions/messages.ts';
import { toCsv } from '../analysis/csv.ts';
import { answerText, happenedIn, decidingRequestText } from '../../text/questions.ts';
import { escape } from '../../text/escape.ts';
import { heading, table } from './tables.ts';
import { reportWords as words } from './words.ts';

type Votes = NonNullable<PastQuestion['votes']>[number];

/** What the class was asked, as a table of texts: a line for each answer. Names have columns only where they are told. */
export function questionRows(questions: readonly PastQuestion[]): string[][] {
  const withNames = questions.some(hasNames);
  const { columns } = words;
  const head = [columns.number, columns.question, columns.answer, columns.alone, columns.talked];
  const more = [columns.happened, columns.rightAlone, columns.rightTalked, columns.by];
  const names = withNames ? [columns.namesAlone, columns.namesTalked] : [];
  const lessons = questions.some(({ lessonTitle }) => lessonTitle !== null) ? [columns.lesson] : [];
  const rows = questions.flatMap((question) => {
    const [alone, talked] = question.votes ?? [];
    const shares = [alone, talked].map((votes) => shareOf(votes));
    const by = question.by === null ? '' : decidingRequestText(question.by);
    // A goal has no answers, and a line all the same.
    const answers = question.choices.length === 0 ? [''] : question.choices;
    return answers.map((answer, place) => [
      String(question.number),
      question.text,
      answer,
      ...[alone, talked].map((votes) => String(votes?.counts[place] ?? '')),
      cameTrue(question, place),
      ...shares,
      by,
      ...(withNames ? [alone, talked].map((votes) => (votes?.names?.[place] ?? []).join('; ')) : []),
      ...lessons.map(() => question.lessonTitle ?? ''),
    ]);
  });
  return [[...head, ...more, ...names, ...lessons], ...rows];
}

/** The file behind Questions (CSV). */
export function questionsCsv(questions: readonly PastQuestion[]): string {
  const { rightAlone, rightTalked } = words.columns;
  return toCsv(questionRows(questions), { numeric: [rightAlone, rightTalked] });
}

/** The questions as a part of the report, lesson by lesson. `level`: that of its headings. */
export function questionSection(questions: readonly PastQuestion[], level = 2): string {
  const parts = questions.map((question, i) => {
    const { lessonTitle } = question;
    const isFirst = i === 0 || lessonTitle !== questions[i - 1]?.lessonTitle;
    return `${isFirst ? heading(level, words.title(lessonTitle)) : ''}${questionPart(question, level + 1)}`;
  });
  return parts.join('\n');
}

function questionPart(question: PastQuestion, level: number): string {
  const withNames = hasNames(question);
  const { number, text, choices, right, by, why } = question;
  const votes = question.votes ?? [];
  const titles = [words.columns.alone, words.columns.talked].slice(0, votes.length);
  const rows = choices.map((choice, place) => [
    `${(right[place] ?? 0) > 0 ? '● ' : ''}${choice}`,
    ...votes.map(({ counts }) => String(counts[place] ?? 0)),
    ...(withNames ? votes.map(({ names }) => (names?.[place] ?? []).join(', ')) : []),
  ]);
  const shares = [
    words.columns.right,
    ...votes.map((one) => shareOf(one)),
    ...(withNames ? votes.map(() => '') : []),
  ];
  const names = withNames ? [words.columns.namesAlone, words.columns.namesTalked].slice(0, votes.length) : [];
  const happened = happenedIn(question) ?? (question.gradable ? questionText('undecided') : words.opinion);
  return `<section>
${heading(level, `${number}. ${text}`)}
${choices.length === 0 ? '' : table([[words.columns.answer, ...titles, ...names], ...rows, shares])}
<p><b>${escape(questionText('happened'))}:</b> ${escape(happened)}</p>
${by === null ? '' : `<p>${escape(decidingRequestText(by))}</p>`}
${why === null ? '' : `<p><b>${escape(questionText('why'))}:</b> ${escape(why)}</p>`}
</section>`;
}

/** Whether an answer came true, or the number that did. */
function cameTrue(question: PastQuestion, place: number): string {
  const clusters = question.right[place] ?? 0;
  if (!question.gradable) return '';
  if (clusters === 0) return words.no;
  return question.found === null ? words.yes : answerText(question, question.found);
}

function shareOf(votes: Votes | undefined): string {
  return votes === undefined || votes.graded === 0 ? '' : words.share(votes.right, votes.graded);
}

function hasNames({ votes }: PastQuestion): boolean {
  return votes?.some(({ names }) => names !== null) === true;
}
