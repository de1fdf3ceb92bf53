import { counted } from '../../../text/format.ts';
import { formatCommaList } from '../../../text/lists.ts';

const lessons = (count: number): string => counted(count, { one: 'lesson', other: 'lessons' });
const files = (count: number): string => counted(count, { one: 'file', other: 'files' });

/** Words of homework, for the student and for the teacher who collects it. */
export const homeworkWords = {
  courses: { evening: 'One evening', seminar: 'A seminar', semester: 'A semester' },
  untitled: 'Lesson',
  storage: {
    blocked: 'This browser blocks storage, so your progress isn’t saved.',
    full: 'This browser’s storage is full, so your latest progress isn’t saved. Free some space to resume saving.',
    lost: 'This browser has lost the connection to its storage.',
    reload: 'Reload the page to resume saving from this step.',
    unreported:
      'The course site hasn’t accepted your latest result. Check your connection, and keep this page open until this message goes.',
    unresumable: 'This browser isn’t saving your place. Finish this lesson before you close the page.',
    unstored: 'This browser’s storage is blocked or full, so your results aren’t saved.',
    homework: 'You can continue. Save your result file before you reload or close this tab.',
    trial: 'You can continue, but a reload loses what isn’t saved.',
  },
  overview: {
    homework: 'Homework',
    finished: (count: number, of: number): string => `${count} of ${lessons(of)} finished`,
    how: 'Work at your own pace. Your progress is saved in this browser. At the end, save a result file to hand in.',
    start: 'Start',
    resume: 'Continue',
    review: 'Review',
    notStarted: (minutes: number | null): string =>
      minutes === null ? 'Not started' : `About ${minutes} min`,
    inProgress: 'In progress',
    score: ({ right, of }: { right: number; of: number }): string => `Finished: ${right} of ${of} right`,
    handIn: 'Hand it in',
    name: 'Your name',
    nameMissing: 'Enter your name, so that your teacher knows whose file this is.',
    save: 'Save result file',
    saved: (file: string, unfinished: number): string =>
      `Saved as ${file}. Send it to your teacher.${unfinished === 0 ? '' : ` You still have ${lessons(unfinished)} to finish.`}`,
    aboutFile:
      'The file has your name and your first answer to each question. Nothing is sent automatically, and the file doesn’t prove who did the work.',
    clear: 'Shared computer? Delete my progress',
    clearTitle: 'Delete your progress?',
    clearText:
      'This deletes your name and all homework in this browser, for every course. Save your result file first.',
    clearConfirm: 'Delete it',
    cancel: 'Cancel',
  },
  results: {
    title: 'Homework results',
    noProof:
      'Result files don’t prove who did the work: students type their own names, and a file can be edited or copied. Use them as feedback, not as an exam.',
    drop: 'Drop your students’ result files here, or a ZIP archive of them.',
    choose: 'Choose files',
    private: 'The files stay on this computer. The table is gone when you close the page.',
    tooMany: (max: number): string =>
      `A table holds at most ${files(max)}, so these weren’t added. Add fewer, or clear the table.`,
    refused: (count: number): string => `${files(count)} not added`,
    summary: (students: number, count: number, duplicates: number): string =>
      `${counted(students, { one: 'student', other: 'students' })} from ${files(count)}` +
      (duplicates === 0 ? '' : `; ${counted(duplicates, { one: 'duplicate', other: 'duplicates' })} ignored`),
    saveCsv: 'Save as CSV',
    clear: 'Clear',
  },
  table: {
    label: 'Results by student',
    name: 'Name',
    finished: 'Lessons finished',
    right: 'Right',
    graded: 'Questions graded',
    savedAt: 'Saved',
    notes: 'Notes',
    answerTo: (lesson: string, question: string): string => `Answer to ${lesson}: ${question}`,
    isRight: 'Right',
    isWrong: 'Wrong',
    reached: 'Goal reached',
    missed: 'Goal not reached',
    ungraded: 'Not graded',
    share: (right: number, of: number): string => `${right} of ${of}`,
    classRight: 'Right in the class',
    combined: (count: number): string => `${files(count)} combined`,
    namesake: 'Same name as another row, from a different browser',
    sameBrowser: (names: readonly string[]): string =>
      `Same browser as ${formatCommaList(names.slice(0, 3))}${names.length > 3 ? ` and ${names.length - 3} more` : ''}`,
  },
  unreadable: {
    tooLarge: 'It is too large to be a result file.',
    folder: 'It can’t be read. If it is a folder, drop the files in it or a ZIP archive of it.',
    badZip: 'This ZIP archive is damaged or encrypted. Unpack it and drop the files.',
    zipTooLarge: 'This ZIP archive holds too much. Unpack it and drop the result files.',
    nestedZip: 'It is an archive or a document inside an archive. Unpack it and drop the result file.',
    document: 'It is a document, not a result file. Ask for the .json file from “Save result file”.',
    empty: 'It is empty. Ask the student to save it again.',
    damaged: 'This result file is incomplete or was edited. Ask the student to save it again.',
    lessonFile: 'It is a lesson file, not a result file.',
    otherFile: 'It is not a result file. Ask for the .json file from “Save result file”.',
    newer:
      'It was saved by a newer version of Quorum Call. Open this page on the site that the student used.',
  },
} as const;
