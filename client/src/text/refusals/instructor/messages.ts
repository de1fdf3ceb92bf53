import { defineMessages } from '#shared/text/define-messages.ts';

/** Reasons that only an instructor is given, so that phones need not fetch them. */
export const t = defineMessages({
  'reason.student-moved': 'That student is no longer at this node.',
  'reason.empty-node': 'There is no student at {node}.',
  'reason.unknown-address': '{url} is not an address of this server. Choose one from the list.',
  'reason.too-many-acts': 'A class can have at most {max, number} acts. Open a new class.',
  'reason.class-too-large':
    'This class has reached its limit of {max, number} MB of lessons and answers. Open a new class to continue.',
  'reason.out-of-memory': 'The server is short of memory. Try again in a minute.',
  'reason.kill-disabled':
    'Killing this server is disabled. Its operator can allow it with the KILLABLE setting.',
  'reason.kill-needs-password': 'Sign in with the teacher password to kill the server.',
  'reason.stale-press':
    'The class had just moved on, so your press changed nothing. Check the screen before you press again.',
  'reason.row-changed': 'That part of the plan has been started, changed or removed meanwhile.',
  'reason.not-paused': 'Pause time first.',
  'reason.future-moment': 'That moment has not happened yet.',
  'reason.second-vote-taken': 'There has already been a second vote.',
  'reason.too-many-questions': 'A class can have at most {max, number} questions. Open a new class.',
  'reason.question-undecided':
    'The run has not answered this question yet. It will be graded as soon as it has.',
  'reason.question-too-costly': 'Grading this question takes too much computation. Ask about a simpler fact.',
  'reason.question-not-gradable': 'This question has no correct answer to grade.',
  'reason.merge-open': 'Finish the open merge first.',
  'reason.merge-in-lesson': 'Leave the lesson for free play first.',
  'reason.no-conflict': '{key} has no conflict to merge.',
  'reason.no-lost-writes': '{key} has no lost writes.',
  'reason.no-proposal': 'No running node has a proposal to write.',
  'reason.no-canvas': 'The class is not painting a picture. Start one under Change system.',
  'reason.still-partitioned': 'Heal the network first.',
  'reason.round-not-played': 'Cut and heal the network first.',
  'reason.catching-up': 'The copies are still catching up. Try again in a moment.',
  'reason.not-compared': 'Compare the three systems first.',
  'reason.nothing-to-merge': 'This system keeps no conflicting versions to merge.',
  'reason.no-majority-vote': 'This step needs etcd, with a vote for every node.',
  'reason.no-bot-left': 'No bot is left to switch.',
});
