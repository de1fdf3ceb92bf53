import type { LessonWords } from '#shared/teaching/lesson.ts';
import { paragraphs } from '../paragraphs.ts';

export const coordinatorDies: LessonWords = {
  title: 'Two-phase commit',
  question:
    'Both banks voted yes and locked their accounts. The coordinator crashed. What happens to Alice’s next payment?',
  choices: ['Waits, then is refused', 'Succeeds after a commit', 'Succeeds after an abort'],
  headline: 'It is refused, because the accounts stay locked.',
  term: {
    name: 'Blocking',
    definition: 'After voting yes, a participant must keep its locks until it learns the decision.',
  },
  labels: { n1: 'Coordinator', n2: 'Other server', n3: 'Bank A', n4: 'Bank B', alice: 'Alice', bob: 'Bob' },
  runs: { main: 'Standard protocol', guess: 'Participants give up' },
  decides:
    'The second payment, which was refused while the coordinator was down because the accounts were locked.',
  explains:
    'By voting yes, each participant promised to do whatever the coordinator decides. Neither could know whether a decision had been made, so both kept their accounts locked. Two-phase commit keeps the money right, but one crash can block everyone who needs those accounts.',
  hint: 'Someone will suggest that no answer means no. That is safe before a participant has voted yes, and unsafe afterwards. The usual remedy is to replicate the coordinator with a majority rule, as in “Leaders and network partitions”.',
  interview: 'Why do many systems avoid two-phase commit?',
  answer:
    'If the coordinator fails after the votes, the participants are in doubt and must hold their locks until it returns.',
  slides: {
    lobby: {
      explanation: paragraphs(
        'Alice’s and Bob’s accounts are on different servers. A transfer between them must change both accounts, or neither. Two-phase commit is the standard way for servers to agree on that.',
        'You will see how it works, and what happens when the server in charge crashes halfway.',
      ),
    },
    prepare: {
      caption:
        'Phase 1: the coordinator asks both banks to prepare. A yes locks the account, and promises to obey the decision.',
      say: 'Alice pays Bob 10. Time runs to the right, and each arrow is a message. The lock makes sure that the money is still there if the decision is to commit.',
      cards: { n1: { button: 'Transfer 10', prompt: 'You coordinate this transfer from Alice to Bob.' } },
    },
    commit: {
      caption: 'Phase 2: both voted yes, so it tells both to commit.',
      outcome: 'The money moves, and the locks are released.',
      say: 'Those are the two phases: first everyone promises, and then one node decides.',
    },
    question: {
      given: 'It stays down for 12 s. A payment gives up after 3 s.',
      say: 'Put yourself in the place of Alice’s bank. You have voted yes and then heard nothing. What are you allowed to do?',
    },
    crash: {
      caption: 'Both banks vote yes, and the coordinator crashes.',
      outcome: 'The accounts are locked, and no decision comes.',
      say: 'Each bank has promised to obey a decision that it has not heard.',
      cards: { n1: { button: 'Transfer 25', prompt: 'Collect the votes. Your machine is about to crash.' } },
    },
    doubt: {
      caption: 'The banks ask the coordinator, and each other. Nobody knows the decision, so they must wait.',
      say: 'A participant in this state is in doubt. For all it knows, the coordinator has already told somebody to commit.',
    },
    blocked: {
      caption: 'Alice tries to pay 5 through another server.',
      outcome: 'The locked banks cannot vote, so it is refused.',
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
      caption: 'The coordinator restarts, and finds no decision in its log.',
      outcome: 'It aborts: the locks are released, and no money is lost.',
      say: 'Only the coordinator could know that nobody had been told to commit.',
      cards: {
        n3: { button: 'Check Alice', prompt: 'Is the money right?' },
        n4: { button: 'Check Bob', prompt: 'Is the money right?' },
      },
    },
    result: {
      say: 'Ask why the participants do not simply give up after a while. We will try that.',
    },
    guess: {
      caption: 'What if A hears “commit”, and B gives up and guesses “abort”?',
      outcome: 'Alice pays, Bob gets nothing: 25 has vanished.',
      say: 'Here the coordinator crashed a moment later, after telling one participant. To the other participant, the two crashes look exactly the same.',
      cards: { n1: { button: 'Transfer 25' } },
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
        available: { label: 'Second payment', yes: 'Succeeded', no: 'Not served' },
        correct: { label: 'Total money', yes: 'Correct', no: 'Wrong' },
      },
    },
    'no-vote': {
      caption: 'Without Bank B’s yes, nobody can commit.',
      outcome: 'The coordinator aborts too, so aborting was safe.',
      say: 'A participant gives up its right to abort only by voting yes.',
    },
    summary: { takeaway: 'After voting yes, a participant must wait for the decision.' },
  },
  apply: {
    question: 'In two-phase commit, bank B is cut off before it votes. What may it safely do?',
    choices: ['Commit', 'Abort', 'Nothing but wait'],
    explains:
      'The coordinator cannot decide to commit without this participant’s yes. Until it has voted yes, it is free to abort.',
  },
};
