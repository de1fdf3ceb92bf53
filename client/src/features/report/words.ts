/** Words about the questions of a class, in its report and in the table that goes with it. */
export const reportWords = {
  title: (lesson: string | null): string => `What the class predicted${lesson === null ? '' : `: ${lesson}`}`,
  lessonTitle: (lesson: string, system: string): string => `${lesson} (${system})`,
  classTitle: 'Class report',
  overview: ['Chapter', 'Result'],
  partial: 'Some parts are missing from the report, because their recordings couldn’t be loaded.',
  cluster: (number: number): string => `cluster ${number}`,
  showAll: (count: number): string => `Show all (${count})`,
  leftOut: (what: string): string => `Left out: ${what}.`,
  fate: 'Fate',
  details: (subject: string): string => `In detail: ${subject}`,
  wholeRecording: 'These counts cover every request of the recording, including the warm-up and merges.',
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
  classDownloads: 'The class’s marks and downloads',
  gradebook: {
    tookPart: (round: string): string => `Took part: ${round}`,
    studentId: 'Student ID',
    columns: ['Student', 'Questions', 'Answered', 'Right at first', 'Right in the end'],
    question: (number: number, lesson: string | null, text: string, isSuperseded: boolean): string => {
      const notes = [
        ...(lesson === null ? [] : [lesson]),
        ...(isSuperseded ? ['earlier attempt, not counted'] : []),
      ];
      return `Question ${number}${notes.length === 0 ? '' : ` (${notes.join(', ')})`}: ${text}`;
    },
  },
  questionsFailed: 'Couldn’t load the questions. Check the connection and try again.',
  namesFailed:
    'Couldn’t load the recording, so operations have no names. Check the connection and try again.',
} as const;
