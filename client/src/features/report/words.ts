/** Words about the questions of a class, in its report and in the table that goes with it. */
export const reportWords = {
  title: (lesson: string | null): string => `What the class predicted${lesson === null ? '' : `: ${lesson}`}`,
  lessonTitle: (lesson: string, system: string): string => `${lesson} (${system})`,
  leftOut: (what: string): string => `Left out: ${what}.`,
  fate: 'Fate',
  steps: 'The lesson, step by step',
  columns: {
    number: 'Number',
    lesson: 'Lesson',
    question: 'Question',
    answer: 'Answer',
    alone: 'First vote',
    talked: 'After discussion',
    happened: 'Correct',
    right: 'Right',
    rightAlone: 'Right at first',
    rightTalked: 'Right after discussion',
    by: 'Decided by',
    namesAlone: 'Names, first vote',
    namesTalked: 'Names, after discussion',
  },
  yes: 'yes',
  no: 'no',
  opinion: 'This was an opinion poll.',
  share: (right: number, of: number): string => `${Math.round((100 * right) / of)} %`,
  csv: 'Questions (CSV)',
  gradebook: {
    save: 'Gradebook (CSV)',
    fill: 'Fill a course gradebook',
    studentId: 'Student ID',
    empty: 'No question has been graded yet.',
    onlyPolls:
      'This class has only ungraded polls. To give points for answering them, press Fill a course gradebook.',
    columns: ['Student', 'Questions', 'Answered', 'Right at first', 'Right in the end'],
    question: (number: number, lesson: string | null, text: string, isSuperseded: boolean): string =>
      `Question ${number}${lesson === null ? '' : ` (${lesson}${isSuperseded ? ', earlier attempt, not counted' : ''})`}: ${text}`,
  },
  votingOpen: 'Voting is still open. A question is exported once its vote is closed.',
  questionsFailed: 'Couldn’t load the questions. Check the connection and try again.',
  namesFailed:
    'Couldn’t load the recording, so operations have no names. Check the connection and try again.',
} as const;
