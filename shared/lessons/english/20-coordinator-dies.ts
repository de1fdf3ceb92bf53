import type { LessonWords } from '../../teaching/lesson.ts';

export const coordinatorDies: LessonWords = {
  title: 'Two-phase commit',
  question:
    'Both accounts vote yes to a transfer. The coordinator crashes before deciding. While it is down, Alice tries another payment. What happens to it?',
  choices: [
    'It waits, then fails',
    'It succeeds, after the first is committed',
    'It succeeds, after the first is cancelled',
  ],
  headline: 'It fails: both accounts stay locked until the coordinator returns.',
  term: {
    name: 'Blocking in two-phase commit',
    definition: 'A participant that has voted yes may neither commit nor abort until it learns the decision.',
  },
  labels: { n1: 'Coordinator', n2: 'Other server', alice: 'Alice', bob: 'Bob' },
  runs: { main: 'Standard protocol', guess: 'Participants give up' },
  decides:
    'The second payment, which failed while the coordinator was down because the accounts were locked.',
  explains:
    'By voting yes, each participant promised to do whatever the coordinator decides. Neither could know whether a decision had been made, so both kept their accounts locked. Two-phase commit keeps the money right, but one crash can block everyone who needs those accounts.',
  hint: 'Someone will suggest that no answer means no. That is safe before a participant has voted yes, and unsafe afterwards. The usual remedy is to replicate the coordinator with a majority rule, as in lesson 1.',
  interview: 'Why do many systems avoid two-phase commit?',
  answer:
    'If the coordinator fails after the votes, the participants are in doubt and must hold their locks until it returns.',
  slides: {
    lobby: {
      say: 'Alice’s and Bob’s accounts are on different servers. A transfer has to change both, or neither.',
    },
    transfer: {
      caption: 'A coordinator asks both accounts to vote, then tells them to commit.',
      outcome: 'Alice pays Bob 10.',
      say: 'Those are the two phases: first everyone promises, and then one node decides.',
      cards: { n1: { button: 'Transfer 10', prompt: 'You coordinate this transfer from Alice to Bob.' } },
    },
    rules: {
      caption:
        'Voting yes locks an account. It is a promise to obey the coordinator’s decision, whatever that is.',
      say: 'The lock makes sure that the money is still there if the decision is to commit.',
    },
    question: {
      say: 'Put yourself in the place of Alice’s server. You have voted yes and then heard nothing. What are you allowed to do?',
    },
    crash: {
      caption: 'A transfer of 25: both vote yes, and the coordinator crashes.',
      outcome: 'Both accounts are locked and in doubt.',
      say: 'The participants ask each other, but neither has heard a decision.',
      cards: { n1: { button: 'Transfer 25', prompt: 'Collect the votes. Your machine is about to crash.' } },
    },
    blocked: {
      caption: 'Alice tries to pay 5 through another server.',
      outcome: 'Her account is still locked, so the payment fails.',
      say: 'Both account servers are running and can reach each other. They are blocked by a machine that holds no money.',
      faq: [
        {
          question: 'Can Alice at least see her balance?',
          answer:
            'In most databases, such as MySQL, a plain read takes no lock and returns the old balance. Writes and locking reads have to wait.',
        },
      ],
      cards: { n2: { button: 'Pay 5', prompt: 'Alice wants to make another payment.' } },
    },
    restart: {
      caption: 'The coordinator restarts and finds no decision in its log.',
      outcome: 'It aborts the transfer, which releases the locks.',
      say: 'Only the coordinator could know that nobody had been told to commit.',
    },
    audit: {
      caption: 'We check both accounts.',
      outcome: 'No money was lost, only availability.',
      say: 'The protocol has kept its promise: all or nothing.',
      cards: {
        n3: { button: 'Check Alice', prompt: 'Is the money right?' },
        n4: { button: 'Check Bob', prompt: 'Is the money right?' },
      },
    },
    result: {
      say: 'Ask why the participants do not simply give up after a while. The next slide tries that.',
    },
    guess: {
      caption: 'What if the decision was commit, and Bob’s server gives up and aborts?',
      outcome: 'Alice’s server was told to commit: 25 has vanished.',
      say: 'Here the coordinator crashed a moment later, after telling one participant. To the other participant, the two crashes look exactly the same.',
      faq: [
        {
          question: 'How do real systems avoid the blocking?',
          answer:
            'They replicate the coordinator with a consensus protocol, so that its decision survives a crash. Spanner does this with Paxos.',
        },
      ],
    },
    compare: {
      caption: 'A participant in doubt can wait or guess.',
      outcome: 'Waiting blocks payments. Guessing can corrupt the books.',
      say: 'This is the same choice as in a partition: availability or consistency.',
      checks: {
        available: { label: 'Second payment', yes: 'Succeeded', no: 'Failed' },
        correct: { label: 'Total money', yes: 'Correct', no: 'Wrong' },
      },
    },
  },
  apply: {
    question:
      'A participant has not voted yet when it loses contact with the coordinator. What may it safely do?',
    choices: ['Commit', 'Abort', 'Nothing but wait'],
    explains:
      'The coordinator cannot decide to commit without this participant’s yes. Until it has voted yes, it is free to abort.',
  },
};
