import { counted } from '../../../text/format.ts';
import { formatList } from '#shared/text/lists.ts';

const files = (count: number): string => counted(count, { one: 'file', other: 'files' });
const versionName = (version: string | undefined): string => `version ${version ?? 'unknown'}`;

/** Words of homework, for the student and for the teacher who collects it. */
export const homeworkWords = {
  untitled: 'Lesson',
  storage: {
    blocked: 'This browser blocks storage, so your progress isn’t saved.',
    full: 'This browser’s storage is full, so your latest progress isn’t saved. Free some space to resume saving.',
    lost: 'This browser has lost the connection to its storage.',
    reload: 'Reload the page to resume saving from this step.',
    noCourseSite:
      'This page isn’t connected to a course site, so no score is sent. Open it again from your course, or hand in a result file.',
    noCredit: 'This is a preview or a review, so answers that you give now aren’t recorded.',
    offline:
      'The course site can’t be reached. Keep this page open: your result will be sent when the connection is back.',
    reopen:
      'The course site may not have your latest result. Reopen this activity from your course, in this browser, to send it again.',
    reopenWithoutBackup:
      'The course site may not have your latest result, and this browser can’t save it. Reopen this activity from your course, and repeat any lesson that isn’t shown as finished.',
    unresumable: 'This browser isn’t saving your place. Finish this lesson before you close the page.',
    unstored: 'This browser’s storage is blocked or full, so your results aren’t saved.',
    homework: 'You can continue. Save your result file before you reload or close this tab.',
    trial: 'You can continue, but a reload loses what isn’t saved.',
  },
  embedded: {
    title: 'This browser may forget your progress',
    text: 'Safari, and any browser on an iPhone or iPad, deletes what an embedded page has saved when it quits. Open the homework in its own tab to keep your progress.',
    inPackage:
      'Safari, and any browser on an iPhone or iPad, deletes what an embedded page has saved when it quits. The course site keeps your marks, but an unfinished lesson would start again.',
    ownTab: 'Open in its own tab',
    link: 'Link to this homework',
    stay: 'Continue here',
  },
  openFile: {
    title: 'Open your homework',
    badLink: 'This link doesn’t work',
    named: (file: string): string => `Choose the file that your teacher gave you with this link: ${file}`,
    anyFile: 'If your teacher gave you the homework as a file, open it here.',
    choose: 'Open a homework file',
    noLesson: (file: string): string =>
      `${file} is not a lesson. Choose the file that your teacher gave you.`,
  },
  overview: {
    homework: 'Homework',
    finished: (count: number, of: number, unit: string): string =>
      `${count} of ${counted(of, { one: unit, other: `${unit}s` })} finished`,
    total: (minutes: number): string => `About ${minutes} min in all`,
    how: 'Work at your own pace. Your progress is saved in this browser. At the end, save a result file to hand in.',
    start: 'Start',
    resume: 'Continue',
    review: 'Review',
    notStarted: (minutes: number | null): string =>
      minutes === null ? 'Not started' : `About ${minutes} min`,
    inProgress: 'In progress',
    score: ({ right, of }: { right: number; of: number }): string =>
      of === 0 ? 'Finished' : `Finished: ${right} of ${of} right`,
    handIn: 'Hand it in',
    name: 'Your name',
    nameMissing: 'Enter your name, so that your teacher knows whose file this is.',
    save: 'Save result file',
    saved: (file: string): string =>
      `Check your downloads for ${file}, and send it to your teacher. If it isn’t there, use Copy my result.`,
    copy: 'Copy my result',
    copied: 'Copied. Paste it where you hand in your homework.',
    uncopied: 'Copy the text below, and paste it where you hand in your homework.',
    resultText: 'My result',
    unfinished: (count: number): string => (count === 0 ? '' : ` You still have ${count} to finish.`),
    reported: (score: number): string => `The course site has your score: ${score} out of 100.`,
    resuming:
      'If you leave halfway, open this activity again to continue, even if the course site shows 0% or says that you have no attempts left.',
    howInPackage:
      'Your first answer to each question counts, and your score goes to the course site after each lesson. On another device, an unfinished lesson starts again.',
    sending: 'Sending your result to the course site…',
    aboutFile:
      'The file has your name and your first answer to each question. Nothing is sent automatically, and the file doesn’t prove who did the work.',
    clear: 'Shared computer? Delete my progress',
    clearTitle: 'Delete your progress?',
    clearText:
      'This deletes your name and all homework that this website has stored in this browser, for every course. Downloaded files stay. Save your result file first.',
    clearFailed: 'Some of your progress couldn’t be deleted. Reload the page and try again.',
    clearConfirm: 'Delete it',
    cancel: 'Cancel',
  },
  results: {
    title: 'Homework results',
    noProof:
      'Result files don’t prove who did the work: students type their own names, and a file can be edited or copied. Use them as feedback, not as an exam.',
    drop: 'Drop your students’ result files here, or a ZIP archive of them.',
    choose: 'Choose files',
    paste: 'Or paste results that students copied',
    addPasted: 'Add pasted results',
    pasted: 'Pasted text',
    reading: 'Reading…',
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
    finishedCount: 'Finished',
    finishedPart: (title: string): string => `Finished: ${title}`,
    isFinished: 'Finished',
    isStarted: 'Started',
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
    find: 'Find a student',
    previous: 'Previous',
    next: 'Next',
    page: (from: number, to: number, of: number): string =>
      of === 0 ? 'No student matches' : `Students ${from} to ${to} of ${of}`,
    versioned: (lesson: string, version: string | undefined): string => `${lesson} (${versionName(version)})`,
    versions: (lesson: string, versions: readonly (string | undefined)[]): string =>
      `“${lesson}” was done in ${versions.length} versions, each with its own columns: ${versions.map(versionName).join(', then ')}. A student’s total counts the latest that they finished.`,
    twoKeys: (lesson: string): string =>
      `In “${lesson}”, the same answer is right in some files and wrong in others. These files name no version: the lesson may have changed, or the students’ runs ended differently.`,
    scored: ({ right, of }: { right: number; of: number }, version: string | undefined): string =>
      `${right} of ${of}${version === undefined ? '' : ` in version ${version}`}`,
    severalVersions: (lesson: string, counted: string, others: readonly string[]): string =>
      `Did different versions of “${lesson}”: ${counted} counts, not ${others.join(' or ')}`,
    earlierVersion: (lesson: string): string => `Did not do the latest version of “${lesson}”`,
    changedAnswer: (lesson: string): string =>
      `Files give different answers in “${lesson}”: the earliest count`,
    combined: (count: number): string => `${files(count)} combined`,
    namesake: 'Same name as another row, from a different browser',
    sameBrowser: (names: readonly string[], more: number): string =>
      `Same browser as ${formatList(names, 'commas')}${more > 0 ? ` and ${more} more` : ''}`,
  },
  unreadable: {
    tooLarge: 'It is too large to be a result file.',
    folder: 'It can’t be read. If it is a folder, drop the files in it or a ZIP archive of it.',
    badZip: 'This ZIP archive is damaged or encrypted. Unpack it and drop the files.',
    badEntry: 'It is damaged or encrypted. Unpack the archive and drop the file.',
    copiedResult: (file: string, number: number): string => `${file}, result ${number}`,
    cutShort: 'It is incomplete or was changed. Ask the student to copy it again.',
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
