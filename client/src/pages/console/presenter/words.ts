import type { Section, SlideContent } from '../../../../../shared/teaching/slide.ts';
import { slideWords } from '../../../features/slides/words.ts';
import { counted, plural } from '../../../text/format.ts';
import { formatCommaList } from '../../../text/lists.ts';

const students = (count: number): string => counted(count, { one: 'student', other: 'students' });

/** Text for the presenter view, and for the lesson controls on the dashboard. */
export const presenterWords = {
  lesson: 'Lesson',
  facts: (count: number, minutes: number, code: string): string =>
    `${students(count)} · about ${minutes} min · ${code}`,
  views: 'Views and menu',
  openWall: 'Open the wall',
  mirror: 'Present on this screen',
  presenter: 'Presenter view',
  whatIf: 'What if we cut here?',
  allControls: 'All controls',
  fullScreen: 'Full screen',
  wall: 'What the wall shows',

  progress: 'Progress',
  sections: { ...slideWords.sections, lobby: 'Join' } satisfies Record<Section, string>,

  steps: 'Lesson controls',
  back: 'Back',
  stepForward: 'Later step (S)',
  stepHint: 'Play the motion one step at a time (S; A goes back)',
  playAgain: 'Play again',
  playAgainHint: 'Play the slide’s motion again (R)',
  keepVoting: 'Keep voting',
  voteAgain: 'Discuss and vote again',
  next: {
    start: 'Start the lesson',
    review: 'Next',
    to: {
      lobby: 'Next',
      scene: 'Next step',
      round: 'Next: start the round',
      debrief: 'Next: show what happened',
      moment: 'Next: see it as the node did',
      plot: 'Next: compare the results',
      question: 'Next: ask the question',
      result: 'Next: show the answer',
      compare: 'Next: compare the runs',
      summary: 'Next: summary',
    } satisfies Record<SlideContent['kind'], string>,
    term: 'Next: name it',
    seats: 'Next: show the seat map',
    closeAndRun: 'Close the vote and run it',
    closeAndAnswer: 'Close the vote and show the answer',
    closeAndPlay: (number: number): string => `Close the vote and play option ${number}`,
    closeAnyway: 'Close the vote anyway',
    'skip-cards': 'Continue without them',
    wait: 'Running…',
    resume: 'Resume',
    end: 'Another lesson',
    'reveal-poll': 'Show the poll’s answers',
    'dismiss-poll': 'Back to the lesson',
  },
  sparseVote: (answered: number, of: number): string =>
    `${answered === 0 ? 'Nobody has' : `Only ${answered} of ${of} ${plural(answered, { one: 'has', other: 'have' })}`} voted. Close the vote anyway?`,

  notes: 'Your notes',
  say: 'Say',
  todo: 'What to do',
  faq: 'If somebody asks',
  question: 'The question',
  showAnswer: 'Show votes and expected answer',
  hideAnswer: 'Hide votes and expected answer',
  expected: 'Expected answer',
  votes: (counts: readonly number[]): string => counts.join(' → '),
  votesLabel: 'Votes',
  noExpected: 'This question has no single expected answer.',
  waitingFor: 'Waiting for',
  waitingForCards: (cards: readonly string[]): string => `Waiting for ${formatCommaList(cards)}`,
  waitingCard: (node: string, button: string): string => `${node} to tap “${button}”`,
  waitingNames: (names: readonly string[], more: number): string =>
    more === 0 ? formatCommaList(names) : `${formatCommaList(names)} and ${more} more`,
  unnamed: 'a student without a name',
  poll: 'Your poll',

  fork: {
    title: 'Options',
    playOption: 'Play option',
    playNumber: (number: number): string => `Play ${number}`,
    play: (number: number, text: string): string => `Play ${number}: ${text}`,
    played: 'shown',
  },

  decisions: {
    title: 'Decisions by hand',
    section: 'Play',
    limit: 'Time per decision',
    seconds: (seconds: number): string => `${seconds} s`,
    noLimit: 'No limit',
    waitingFor: 'Deciding:',
    nobody: 'Nobody is deciding at the moment.',
    sittingOut: 'Replaced by the rule until they tap their phone:',
    student: (name: string, node: string): string => (name === '' ? node : `${name} (${node})`),
    skip: 'Let the rule decide',
  },

  extraTime: {
    title: 'Give more time',
    effect: (factor: number): string =>
      `The student gets ${factor} times as long for every turn and decision, for the rest of this class. The wall does not show it.`,
    nobody: 'No student has joined yet.',
    student: 'Student',
    choose: 'Choose a student…',
    give: 'Give',
    given: 'has more time.',
    takeBack: 'Take back',
  },

  advice: {
    firstLobby:
      'Press “Open the wall” and move that window to the projector. If the projector mirrors this screen, press “Present on this screen” instead. Start when students have joined; bots play the empty nodes.',
    lobby: 'Students who have joined stay in the class. Start when everybody is ready.',
    review: 'You are looking back. Nothing runs again, and votes and grades stay as they are.',
    poll: 'The lesson waits while your poll is on the wall and the phones.',
    scene: 'Read the caption aloud and point out what changes in the picture.',
    cards: 'Time is paused until the students below tap the button on their phones.',
    round: 'Students decide on their phones. The next step comes when every team has finished.',
    debrief: 'Read out what happened. Talk about nodes, not about the people at them.',
    moment: 'Ask the class what they would have done, knowing only what this node knew.',
    plot: 'Ask what the teams gained and gave up, compared with the bots.',
    sceneOver: 'Ask a student at one of the highlighted nodes what their phone shows.',
    question: 'Read the question aloud. Everybody votes alone, on their phone.',
    goal: 'Read the goal aloud. Students try to reach it from their phones; move on when some have.',
    result: 'Read the answer aloud. Ask somebody who changed their mind to explain why.',
    compare: 'Ask what differs between the runs, and what each one gives up.',
    summary: 'Ask a student to sum up the lesson in one sentence.',
    fork: 'Nobody is graded. Next plays the option with the most votes, or the lowest number in a tie.',
    branchOver: 'Play another option if there is time, or press Next to continue the lesson.',
    agree: 'Most students agree. You can move on.',
    disagree: 'The class is split. Press “Discuss and vote again”, and let neighbours convince each other.',
    discuss: 'Give neighbours a minute to convince each other. Then everybody votes again.',
  },

  menu: {
    open: 'Menu',
    replay: 'Replay',
    challenge: 'Set a coding challenge',
    give: 'Give a lesson',
    restart: 'Restart lesson',
    another: 'Another lesson',
    freePlay: 'Free play',
    ask: 'Ask your own question',
    join: 'Show the join code',
    privateLink: 'Save your private link',
    interview: 'Interview questions',
    guide: 'Teacher’s guide',
    end: 'End class',
  },
  anotherText: 'Students stay in the class; nobody has to join again.',
  discard: {
    title: {
      restart: 'Restart this lesson?',
      another: 'Switch to another lesson?',
      'free-play': 'Leave the lesson for free play?',
    },
    text: (title: string): string =>
      `“${title}” is not finished, and you can’t return to this step. Students stay in the class and keep the grades they already have.`,
    confirm: { restart: 'Restart', another: 'Switch lesson', 'free-play': 'Start free play' },
    cancel: 'Continue the lesson',
    poll: { title: 'Leave this question?', cancel: 'Cancel', confirm: 'Continue' },
  },
} as const;
