import type { LessonWords } from '../../teaching/lesson.ts';

export const electionByHand: LessonWords = {
  title: 'A Raft election by hand',
  question: 'n1 and n5 are candidates. How many nodes must vote twice for both to win?',
  choices: ['None', 'One', 'Two or more'],
  headline: 'One is enough: two leaders then confirm different writes.',
  term: {
    name: 'Election safety',
    definition: 'At most one leader per term: it needs a majority, and each node votes once.',
  },
  runs: { main: 'Your decisions', double: 'n3 votes twice', single: 'n3 votes once' },
  score: { ok: 'Writes confirmed', fail: 'Writes refused', damage: 'Guarantees broken' },
  decides:
    'Two runs of the same election. With one double vote there were two leaders, and without it only one.',
  explains:
    'Two majorities of five need six votes, so one double vote is enough. Raft guarantees nothing after that. In this run, the followers mistook blue for the write they already had, and acknowledged it without storing it.',
  hint: 'A double vote does no harm unless it completes a second majority, so some clusters get away with it. In this lesson the script starts each election; a real node times out at a random moment, which makes two candidates rare.',
  interview: 'Why must a Raft node write its vote to disk before it answers?',
  answer:
    'A node that restarted and forgot its vote could vote again in the same term. Two candidates could then both reach a majority and commit conflicting entries.',
  slides: {
    lobby: {
      say: 'Each of you is one of five servers that need a leader. Elections are numbered, and each number is called a term. Your node does whatever you press.',
    },
    practice: {
      caption:
        'Each election has a number, called its term. Practice: n3 needs three of five votes to lead term 1.',
      say: 'A node that hears no leader becomes a candidate, votes for itself and asks the others. Once it has a majority, its student decides whether to lead.',
    },
    'round-1': {
      caption: 'Round 1: a new election, term 2. Get your cluster a leader, on instinct.',
      say: 'No talking: you know only what is on your phone.',
    },
    'debrief-1': {
      label: 'Round 1: on instinct',
      caption: 'n1 and n5 competed for term 2. Who voted for whom?',
      say: 'Count the votes, and look for a node that voted twice. If there are two leaders, ask how the second got there. If a double vote did no harm, that was luck: n5’s requests were slow.',
      faq: [
        {
          question: 'What if nobody gets a majority?',
          answer:
            'The term has no leader. After a random timeout some node starts the next term, usually alone.',
        },
      ],
    },
    question: {
      given: 'A leader needs a majority.',
      say: 'Each candidate votes for itself. You can try this out next.',
    },
    'round-2': {
      caption: 'Round 2: break it. Can your cluster elect two leaders in one term?',
      say: 'This time, break the rules on purpose. After the election a client writes at each candidate.',
    },
    'debrief-2': {
      label: 'Round 2: break it',
      caption: 'n2 and n4 competed, and then each received a write.',
      say: 'Ask whether anybody voted twice, and whether both writes were confirmed. One double vote can complete a second majority.',
    },
    'round-3': {
      caption: 'Round 3: some nodes don’t answer. Elect a leader, but only one.',
      say: 'Back to playing safe. Candidates: you decide whether the votes you have are enough.',
    },
    'debrief-3': {
      label: 'Round 3: a partition',
      caption: 'A partition cut off n1 and n2: too few for a majority.',
      say: 'If n1 declared itself leader, it still could not confirm a write: that needs a majority too.',
    },
    'moment-3': {
      caption: 'Without a majority: lead, or not?',
      say: 'The silent nodes may be down, or electing somebody else. A candidate cannot tell, so it must not lead.',
    },
    'double-vote': {
      caption: 'Now watch bots. n3 votes for both candidates.',
      outcome: 'Both reach three of five.',
      say: 'Everybody else follows the rules. The two majorities overlap in n3.',
    },
    'single-vote': {
      caption: 'The fix: n3 denies the second candidate.',
      outcome: 'Only n1 reaches three of five.',
      say: 'n5 hears from the winner, follows it and forwards its write.',
    },
    result: {
      say: 'This is split brain. The followers identify a log entry by position and term, so here they acknowledged blue without storing it. Raft has one more voting rule, which your phones hinted at: deny a candidate whose log is behind yours.',
    },
    remembered: {
      caption: 'n3 restarts and still knows its term and its vote, so it cannot vote twice.',
      say: 'That is why a node saves its vote before it answers.',
    },
    summary: { takeaway: 'A majority to win, and one vote per node: at most one leader per term.' },
  },
  apply: {
    question: 'n3 votes, crashes, and restarts in the same term. What must it have saved to disk?',
    choices: ['The leader’s name', 'Its term and vote', 'All vote counts'],
    explains:
      'Without that record it could vote for a second candidate in the same term, just as n3 did. There may be no leader to ask yet.',
  },
};
