import { defineMessages } from '#shared/text/define-messages.ts';

/** The course for somebody who learns alone: its list of parts, the end of each, and its ending. */
export const t = defineMessages({
  title: 'Learn the CAP theorem',
  course: 'Course',
  totals: '{count, number} of {of, number} parts finished',
  totalsWithSkills:
    '{count, number} of {of, number} lessons and {skillCount, number} of {skills, number} skills finished',
  timeLeft: '{totals} · about {minutes, number} minutes left',
  'route.choose': 'Your route',
  'route.core': 'Core course',
  'route.core.about': 'Partitions, the theorem, and choosing CP or AP',
  'route.exam': 'Before an exam',
  'route.exam.about': 'The proof, replication, quorums, vector clocks, Raft and consistency models',
  'exam.lessons': 'Lessons',
  'exam.skills': 'Skills',
  how: 'You need no background, and there is no time limit. You can stop at any step: this browser keeps your place.',
  start: 'Start: {title}',
  resume: 'Continue: {title}',
  toEnding: 'See your results',
  'section.class-1': 'The CAP theorem',
  'section.class-2': 'Consistency and its cost',
  'section.class-3': 'Choosing CP or AP',
  minutes: '{minutes, number} min',
  inEnglish: 'in English',
  finished: 'Finished',
  begun: 'In progress',
  shortScore: '{right, number} of {of, number} right',
  moreLessons: 'More lessons',
  notKept: 'This browser blocks storage, or it is full. Nothing is kept when you reload or close this tab.',

  'done.saved': 'Finished, and saved in this browser',
  'done.part': 'You have finished part {number, number} of {of, number}.',
  'done.lesson': 'You have finished this lesson.',
  'done.score':
    'You got {right, number} of {of, plural, one {# question} other {# questions}} right the first time.',
  'done.retryLater':
    'From the course page, you can try {count, plural, one {the one that you missed} other {those that you missed}} again.',
  'done.nextPart': 'Next: part {number, number} · about {minutes, plural, one {# minute} other {# minutes}}',
  'done.nextLesson': 'Next lesson · about {minutes, plural, one {# minute} other {# minutes}}',
  'done.notes': 'Open this lesson’s slides and notes',
  'done.onward': 'Next part',
  'done.onwardLesson': 'Next lesson',
  'done.onwardCourse': 'Go to the course',
  back: 'Back',

  'skills.title': 'Now try it on fresh cases',
  'skills.text':
    '{count, plural, one {# skill} other {# skills}}, about {minutes, number} minutes. You can stop at any time.',
  'skills.thenPart': 'Then comes part {number, number}: {title}',
  'skills.thenLesson': 'Then comes the next lesson: {title}',
  'skills.skip': 'Skip',
  'skills.skipToPart': 'Skip to part {number, number}',
  'skills.practise': 'Practise',
  'skills.totals': 'Practice: {count, number} of {of, number} skills finished',
  'skills.all': 'Practice: try the rules on fresh cases',

  'takeaway.live-class':
    'In a partition, a database must leave somebody unserved, or risk contradicting itself.',
  'reason.live-class':
    'That is the CAP theorem. The first database waited for a majority, and gave up availability. The other two answered on both sides, and gave up consistency.',
  'takeaway.live-regions':
    'Waiting for a majority costs errors, but keeps two leaders from both confirming writes.',
  'reason.live-regions':
    'A region that cannot reach a majority cannot write. A database that lets each side go on with its own leader gets a split brain instead, and loses one side’s writes after the heal.',
  'takeaway.live-reads': 'A node that is cut off must either risk a stale read, or give no answer.',
  'reason.live-reads':
    'Your own copy answers at once, but it may be stale. Asking a majority takes longer, and does not work on the smaller side of a partition.',
  'takeaway.live-shop': 'Choose CP or AP for each feature, not for the whole shop.',
  'reason.live-shop':
    'In a partition, a CP feature leaves some customers unserved, and an AP feature may tell them something wrong. Which is better depends on what each mistake costs.',

  'about.live-class': 'Paint one picture on three databases, and see what each does when the network breaks.',
  'about.live-regions': 'You choose which links to cut, and try to stop the database.',
  'about.01-who-may-write': 'Follow a partition step by step, and find out who may still read and write.',
  'about.37-nobody-has-both': 'Prove the CAP theorem yourself, with only two nodes.',
  'about.live-reads': 'Follow an auction’s price, and choose how careful each read is.',
  'about.36-could-one-copy': 'Learn what “consistent” means exactly, and how to check it.',
  'about.34-quorums-by-hand': 'Choose how many copies a write and a read must reach.',
  'about.05-both-said-yes': 'See what happens when a database never refuses a write.',
  'about.live-shop': 'Design an online shop, and run it through a partition.',
  'about.35-merging-by-hand': 'Turn two different shopping carts into one again.',
  'about.23-one-shop-two-stores': 'Follow one customer through a checkout that mixes CP and AP.',

  'revise.title': 'Revise',
  'revise.missed': 'Retry {count, plural, one {the question} other {the # questions}} that you missed',

  'ending.soFar': 'Your results so far',
  'ending.core': 'You have finished the course.',
  'ending.exam': 'You have finished the lessons for your exam.',
  'ending.takeaway':
    'Networks will split. For each feature, weigh errors against wrong answers: how often each happens, and what it costs.',
  'ending.missed':
    '{count, plural, =0 {You have now answered the questions below right} one {# question is worth another try} other {# questions are worth another try}}',
  'ending.missedTasks': 'You missed {count, plural, one {# task} other {# tasks}}',
  'task.quorum-design': 'Choose W and R so that no read can miss a confirmed write.',
  'task.quorum-attack': 'Choose the copies from which a read returns the old value.',
  'ending.skills': 'Practise what you missed',
  'ending.tryAgain': 'Try again',
  'ending.openPart': 'Open the part',
  'ending.action': '{action}: {question}',
  'ending.rightNow': 'Right this time',
  'ending.onward': 'Where to go from here',
  'ending.revision': 'The whole course on one revision page',
  'ending.moreLessons': 'More lessons, with Raft, MongoDB and Redis',
  'ending.selfTest': 'Test yourself',

  'retry.position': 'Try again: question {number, number} of {of, number}',
  'retry.note': 'This is practice. Your first answer keeps its mark.',
  'retry.choose': 'Choose an answer',
  'retry.confirm': 'Confirm answer',
  'retry.next': 'Next question',
  'retry.done': 'Back to your results',

  'homework.title': 'This is also your homework',
  'homework.text':
    'You have homework that includes this part. Your answers count only if you play it from the homework.',
  'homework.open': 'Open my homework',
  'homework.practise': 'Play it for practice only',
});
