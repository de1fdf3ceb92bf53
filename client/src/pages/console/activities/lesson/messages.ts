import { defineMessages } from '#shared/text/define-messages.ts';

/** The console’s buttons and notes in a lesson. */
export const t = defineMessages({
  facts: '{count, plural, one {# student} other {# students}} · about {minutes} min · {code}',
  factsWithoutCode: '{count, plural, one {# student} other {# students}} · about {minutes} min',
  whatIf: 'What if we cut here?',
  lobbySection: 'Start',
  steps: 'Lesson controls',
  stepForward: 'Later step (S)',
  stepHint: 'Play the motion one step at a time (S; A goes back)',
  playAgain: 'Play again',
  playAgainHint: 'Play the slide’s motion again (R)',
  keepVoting: 'Keep voting',
  voteAgain: 'Discuss and vote again',

  'next.start': 'Start the lesson',
  'next.review': 'Next',
  'next.to.lobby': 'Next',
  'next.to.scene': 'Next step',
  'next.to.round': 'Next: start the round',
  'next.to.debrief': 'Next: show what happened',
  'next.to.moment': 'Next: see it as the node did',
  'next.to.plot': 'Next: compare the results',
  'next.to.question': 'Next: ask the question',
  'next.to.result': 'Next: show the answer',
  'next.to.compare': 'Next: compare the runs',
  'next.to.summary': 'Next: summary',
  'next.term': 'Next: name it',
  'next.seats': 'Next: show the seat map',
  'next.close': 'Close the vote',
  'next.closeAndRun': 'Close the vote and run it',
  'next.closeAndAnswer': 'Close the vote and show the answer',
  'next.closeAndPlay': 'Close the vote and play option {number}',
  'next.closeAnyway': 'Close the vote anyway',
  'next.goal.open': 'Next: set the goal',
  'next.goal.close': 'Close the goal',
  'next.goal.close-and-heal': 'Close the goal and heal',
  'next.skip-cards': 'Continue without them',
  'next.wait': 'Running…',
  'next.resume': 'Resume',
  'next.end': 'Another lesson',

  sparseVote:
    '{answered, plural, =0 {Nobody has voted.} one {Only # of {of} has voted.} other {Only # of {of} have voted.}} Close the vote anyway?',
  explanation: 'Explanation (students can read it too)',
  say: 'Only for you',
  todo: 'What to do',
  question: 'The question',
  nextQuestion: 'The next question',
  showAnswer: 'Show votes and expected answer',
  hideAnswer: 'Hide votes and expected answer',
  expected: 'Expected answer',
  noExpected: 'This question has no single expected answer.',
  waitingFor: 'Waiting for',
  waitingCard: '{node} to tap “{button}”',
  unnamed: 'a student without a name',

  'language.label': 'Lesson language',
  'language.everywhere': 'The wall, the console and every phone show this language until the lesson ends.',
  'language.textOnly':
    'Every screen shows the lesson’s text in this language. Buttons and menus are in English.',
  'language.only': 'This lesson is only available in {language}.',

  'fork.title': 'Options',
  'fork.playOption': 'Play option',
  'fork.playNumber': 'Play {number}',
  'fork.play': 'Play {number}: {text}',
  'fork.played': 'shown',

  'decisions.section': 'Play',

  'unchecked.here':
    '{number, plural, =0 {This slide} other {This slide (#)}} is not checked. Its words were written for a different run, and may be outdated.',
  'unchecked.notHere': '{number, plural, =0 {This slide} other {This slide (#)}} is not one of them.',
  'unchecked.slides': 'Not checked in the editor: {count, plural, one {slide} other {slides}} {numbers}.',
  'advice.firstLobby':
    'Press “Open the wall” and move that window to the projector. If the projector mirrors this screen, press “Present on this screen” instead. Start when students have joined; bots play the empty nodes.',
  'advice.lobby': 'Students who have joined stay in the class. Start when everybody is ready.',
  'advice.cards': 'Time is paused until the students below tap the button on their phones.',
  'advice.round': 'Students decide on their phones. The next step comes when every team has finished.',
  'advice.debrief': 'Read out what happened. Talk about nodes, not about the people at them.',
  'advice.moment': 'Ask the class what they would have done, knowing only what this node knew.',
  'advice.plot': 'Ask what the teams gained and gave up, compared with the bots.',
  'advice.question': 'Read the question aloud. Everybody votes alone, on their phone.',
  'advice.goal': 'Read the goal aloud. Students try to reach it from their phones; move on when some have.',
  'advice.result': 'Read the answer aloud. Ask somebody who changed their mind to explain why.',
  'advice.compare': 'Ask what differs between the runs, and what each one gives up.',
  'advice.classOver':
    'This meeting ends here. Press “Finish for today”. Next time, press “Continue” on the start page.',
  'advice.fork':
    'Nobody is graded. Next plays the option with the most votes, or the lowest number in a tie.',
  'advice.branchOver': 'Play another option if there is time, or press Next to continue the lesson.',
  'advice.agree': 'Most students agree. You can move on.',
  'advice.disagree':
    'The class is split. Press “Discuss and vote again”, and let neighbours convince each other.',
  'advice.discuss': 'Give neighbours a minute to convince each other. Then everybody votes again.',

  'whatIf.answer':
    'Try it on a copy of the lesson’s cluster. The lesson, its votes and its grades stay as they are.',
  'whatIf.mapHint': 'This is the class’s cluster now. Tap a link to try a cut on a copy.',
  'whatIf.cut': 'Try a cut on a copy',
  'whatIf.heal': 'Try a heal on a copy',
  'whatIf.controls': 'What-if controls',
  'whatIf.undo': 'Undo the last change',

  lookingBack: 'Nothing runs again, and votes and grades stay as they are.',
});
