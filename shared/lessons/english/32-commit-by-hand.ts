import type { LessonWords } from '../../teaching/lesson.ts';

const RESTART = 'The coordinator restarts and announces its decisions. Does the money still add up?';

export const commitByHand: LessonWords = {
  title: 'Two-phase commit by hand',
  question:
    'In two-phase commit, you voted yes, and the coordinator goes silent. Which rule always keeps the total correct?',
  choices: ['Commit after a timeout', 'Abort after a timeout', 'Keep waiting', 'Any shared rule'],
  headline: 'Only waiting is safe, and it blocks the account.',
  term: {
    name: 'In-doubt transaction',
    definition: 'One that a participant has voted yes on without learning the outcome.',
  },
  runs: { main: 'Your decisions', commit: 'Guess commit', abort: 'Guess abort', wait: 'Wait' },
  score: { ok: 'Requests served', fail: 'Requests failed', damage: 'Errors in the books' },
  decides:
    'Three runs by bots with the same transfers. Guessing commit created money, guessing abort destroyed money, and waiting made customers time out.',
  explains:
    'After voting yes, a node cannot tell whether the silent coordinator committed or aborted, so either guess can be wrong. Waiting keeps the transfer atomic, but the account stays locked until the coordinator is back.',
  hint: 'A guess that turned out right was luck: the phones in doubt showed the same card whether the outcome was commit or abort. Participants cannot ask each other in this lesson.',
  interview: 'A transaction has been in doubt for an hour and is blocking customers. Should you force it?',
  answer:
    'Only after finding the outcome in the coordinator’s log or at another participant. A heuristic commit or abort can contradict the real decision, and the data must then be repaired by hand.',
  slides: {
    lobby: {
      say: 'Each of you is a bank server with one account. A transfer must change two accounts or neither, and your node does whatever you press.',
    },
    practice: {
      caption:
        'Practice. Phase 1: n2 and n4 vote on a transfer. Phase 2: the coordinator, n3, commits or aborts it.',
      say: 'Those are the two phases. Vote yes only if your account can do its part; commit only if both voted yes. Everybody gets both roles in the next round.',
    },
    'round-1': {
      caption: 'Round 1: five transfers. Vote on your account, and decide when you coordinate.',
      say: 'No talking: you know only what is on your phone. Read the amounts carefully.',
    },
    'debrief-1': {
      label: 'Round 1: vote and decide',
      caption: 'Both accounts must change, or neither: commit only if both voted yes.',
      say: 'With honest votes and a coordinator that needs every yes, the total stays at 500. A commit despite a no changes only one account.',
    },
    'moment-1': {
      caption: 'Rewind to one decision. Would you have decided differently?',
      say: 'In this round every phone had all the information it needed. That is about to change.',
    },
    question: {
      say: 'Your account is locked from the moment you vote yes, and customers are queueing. The next two rounds will test your answer.',
    },
    'round-2': {
      caption:
        'Round 2: a yes locks your account until you hear the outcome. Keep the money right, and your customers served.',
      say: 'Again, no talking. I won’t tell you what is going on.',
    },
    'debrief-2': {
      label: 'Round 2: in doubt',
      caption: 'Coordinator n1 crashed before n3 and n5 heard the outcome.',
      say: 'Ask n3 and n5 what their phones said. Both had voted yes and heard nothing, whichever way their transfer had been decided.',
      faq: [
        {
          question: 'Why not ask the other participant?',
          answer:
            'That is called cooperative termination, and here it would help. It fails when the coordinator crashes before telling anybody, or when the one who knows is down too.',
        },
      ],
    },
    'moment-2': {
      caption: 'Rewind to one decision in doubt: wait, or guess?',
      say: 'The previous slide showed what it could not know. For a node in doubt, commit and abort look the same.',
    },
    'restart-2': {
      caption: RESTART,
      say: 'Nodes that waited now finish correctly. A wrong guess stays wrong: databases call it a heuristic outcome, and somebody must repair it by hand.',
    },
    'round-3': {
      caption: 'Round 3: new roles. Choose a rule for waiting or guessing, then follow it.',
      say: 'Give each cluster a minute to agree before you start this round. Then no more talking.',
    },
    'debrief-3': {
      label: 'Round 3: with a rule',
      caption: 'Coordinator n5 crashed before n1, n2 and n4 heard the outcome.',
      say: 'Ask a cluster for its rule. When the outcomes differ, any rule that guesses is wrong for some of the transfers.',
    },
    'moment-3': {
      caption: 'Rewind: waiting blocks customers, and a guess may be wrong.',
      say: 'A rule gives the node no more information. It only chooses between blocked customers and wrong balances.',
    },
    'restart-3': { caption: RESTART, say: 'Compare the total with the 500 that we began with.' },
    'wrong-guess': {
      caption: 'Bots guess abort. The commit reached n2, but not n3.',
      outcome: 'Boris pays, and Cleo gets nothing.',
      say: 'Guessing commit fails in the same way when the decision was abort.',
    },
    compare: {
      caption: 'Bots try each rule. One transfer was aborted, another committed.',
      outcome: 'Guessing corrupts the books. Waiting blocks customers.',
      say: 'This is the CAP choice again: availability or consistency. Two-phase commit chooses to wait.',
      checks: {
        available: { label: 'Customers', yes: 'Served', no: 'Timed out' },
        correct: { label: 'Total money', yes: 'Correct', no: 'Wrong' },
      },
    },
    result: {
      say: 'The practical fix is to shorten the wait: replicate the coordinator with a consensus protocol, so that its decision survives a crash. “A Raft election by hand” elects such a group’s leader.',
    },
    'free-to-abort': {
      caption: 'After a no, only abort is possible, so n2 locks nothing. n3 voted yes, and must wait.',
      say: 'Only a participant that voted yes is in doubt.',
    },
    summary: {
      takeaway: 'In doubt, waiting blocks, and a guess can be wrong.',
      faq: [
        {
          question: 'Could the participants ask each other?',
          answer:
            'That helps if one of them has heard the decision, or has not voted yes. If all voted yes and none has heard, they must still wait for the coordinator.',
        },
      ],
    },
  },
  apply: {
    question: 'In two-phase commit, you voted no, and the coordinator goes silent. What may you safely do?',
    choices: ['Abort at once', 'Commit at once', 'Nothing but wait'],
    explains:
      'A coordinator may commit only with every yes, so after your no the outcome can only be abort. Only a participant that voted yes is in doubt.',
  },
};
