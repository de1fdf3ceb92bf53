import type { LessonWords } from '#shared/teaching/lesson.ts';
import { paragraphs } from '../paragraphs.ts';

const RESTART = 'The coordinator restarts and announces its decisions. Does the money still add up?';

export const commitByHand: LessonWords = {
  title: 'Two-phase commit by hand',
  question:
    'In two-phase commit, n3 has voted yes, and the coordinator, n1, goes silent. Which rule always keeps the total correct?',
  choices: [
    'Commit after a timeout',
    'Abort after a timeout',
    'Keep waiting',
    'Any rule that all nodes share',
  ],
  headline: 'Only waiting is always safe.',
  term: {
    name: 'In-doubt transaction',
    definition: 'A transaction on which a node has voted yes, without learning the outcome.',
  },
  runs: {
    main: 'Your decisions',
    doubt: 'One transfer',
    commit: 'Guess commit',
    abort: 'Guess abort',
    wait: 'Wait',
  },
  score: { ok: 'Requests served', fail: 'Requests refused', damage: 'Errors in the books' },
  decides:
    'Three runs by bots with the same transfers. Guessing commit created money, guessing abort destroyed money, and waiting made customers time out.',
  explains:
    'After voting yes, a node cannot tell whether the silent coordinator committed or aborted, so either guess can be wrong. Waiting keeps the total correct. But the account stays locked until the coordinator is back, and its customers get errors, as Cleo does here. Some databases shorten that wait by keeping copies of the coordinator’s decision on several nodes.',
  hint: 'A guess that turned out right was luck: the phones in doubt showed the same card whether the outcome was commit or abort. Participants cannot ask each other in this lesson.',
  interview: 'A transaction has been in doubt for an hour and is blocking customers. Should you force it?',
  answer:
    'Only after finding the outcome in the coordinator’s log or at another participant. A heuristic commit or abort can contradict the real decision, and the data must then be repaired by hand.',
  slides: {
    lobby: {
      explanation: paragraphs(
        'A bank keeps five accounts of 100 on five nodes. A transfer takes money from an account on one node, and adds it to an account on another. It must change both accounts or neither, or the bank’s total of 500 goes wrong. Such an all-or-nothing change is called a transaction.',
        'You are one of the nodes. You will play two-phase commit, the standard way to agree on a transaction, and find its weak spot.',
      ),
      say: 'Each student’s node does whatever they press.',
    },
    practice: {
      caption:
        'Practice: a transfer has two phases. First, n2 and n4 vote on it. Then the coordinator, n3, tells them the outcome.',
      explanation: paragraphs(
        'The node that runs a transfer is its coordinator, and the two nodes with the accounts are its participants. In phase 1, the coordinator asks them to prepare. Each votes yes only if its account can do its part, and a yes locks the account.',
        'In phase 2, the coordinator decides. If both voted yes, it commits, which makes the transfer final. Otherwise it aborts, and nothing changes.',
      ),
      say: 'Everybody gets both roles in the next round.',
    },
    'round-1': {
      caption:
        'Round 1: five transfers. Vote when your account is involved, and decide when you are the coordinator.',
      explanation:
        'Read the amounts carefully: an account may not pay more than it has. As the coordinator, look at both votes before you commit.',
      say: 'No talking: students know only what is on their phones.',
    },
    'debrief-1': {
      label: 'Round 1: vote and decide',
      caption: 'Both accounts must change, or neither. So commit only if both participants voted yes.',
      explanation:
        'Cleo was asked for 120 and Eva for 110, when each had only 100, so both transfers should abort. Two separate mistakes are possible. A participant that votes yes without the money overdraws its account. A coordinator that commits in spite of the payer’s no creates money: the receiver is paid, but the write to the payer’s account is lost.',
    },
    'moment-1': {
      caption: 'Here is one decision again. Would you have decided differently?',
      explanation:
        'In this round, every node had all the information that it needed, and every message arrived. That is about to change.',
    },
    question: {
      given: 'The other participant is not drawn, because n3 cannot see it.',
      explanation: paragraphs(
        'Imagine correct books, and a new transfer to Cleo. You are n3, and have voted yes, so her account is locked. You do not know how the other participant voted. For all you know, the coordinator may have crashed before deciding, or after telling the other participant.',
        'A timeout would mean that you stop waiting after a fixed time. The next two rounds will test your answer.',
      ),
    },
    'round-2': {
      caption:
        'Round 2: a yes locks your account until you hear the outcome. Try to keep the total right, and your customers served.',
      explanation:
        'While an account is locked, its customers cannot use it. A node that has voted yes and heard no outcome is in doubt. It can keep waiting, or guess.',
      say: 'Again, no talking. Do not say what is going on.',
    },
    'debrief-2': {
      label: 'Round 2: in doubt',
      caption: 'The coordinator, n1, crashed. Its decisions never reached n3 and n5.',
      explanation: paragraphs(
        'n1 ran two transfers. Boris pays Cleo 20, which should commit. Diego pays Eva 300, more than he has, which should abort. Both payers heard the decision, but the messages to the receivers’ nodes, n3 and n5, were lost. A dashed balance is what a commit would leave.',
        'Meanwhile, Cleo and Eva each try twice to read their balance, which is refused while the account is locked. The counts include those reads and any aborted transfer, and cover only this round.',
      ),
      say: 'Ask n3 and n5 what their phones said.',
      faq: [
        {
          question: 'Why not ask the other participant?',
          answer:
            'Here that would help. But it fails when both voted yes and neither was told, or when the node that knows is down too.',
          forStudents: true,
        },
      ],
    },
    'moment-2': {
      caption: 'Here is one decision in doubt again. Should the node wait, or guess?',
      explanation:
        'Nothing that this node saw says how the other participant voted, or what the coordinator decided. For a node in doubt, a committed transfer and an aborted one look the same.',
    },
    'restart-2': {
      caption: RESTART,
      explanation:
        'The coordinator saved its decisions before it crashed, so it can repeat them now. Nodes that waited finish correctly. If the total is not 500, some transfer so far has changed only one account: a node guessed wrong, or a coordinator committed in spite of a no. Such a mistake stays until somebody repairs the account by hand.',
      say: 'Databases call a guess a heuristic outcome.',
    },
    'round-3': {
      caption:
        'Round 3: the roles change. If you were in doubt in round 2, you now only vote or coordinate. If not, pick a rule for doubt: wait, commit or abort.',
      explanation:
        'Perhaps a fixed rule does better than deciding case by case. If you only vote or coordinate this time, you see what a node in doubt cannot: which transfers should commit. Check afterwards whether one fixed guess would have been right for all the nodes that waited.',
      say: 'Give each cluster a minute to agree before you start this round. Then no more talking.',
    },
    'debrief-3': {
      label: 'Round 3: with a rule',
      caption:
        'The coordinator, n5, crashed. Cleo’s payments to Amy (250), Boris (25) and Diego (400) were left in doubt.',
      explanation:
        'n5 ran three transfers from Cleo’s account, and the three receivers were left in doubt. Each should commit if Cleo voted yes on it, and abort otherwise. The receivers could not see those votes, so no fixed guess can be sure to be right for all three. A wrong abort makes a payment vanish: Cleo has paid it, and nobody receives it. The bank’s total is shown only when no account is locked.',
      say: 'Ask a cluster for its rule.',
    },
    'moment-3': {
      caption: 'Here is one more decision. Waiting blocks customers, and a guess may be wrong.',
      explanation:
        'A rule gives the node no more information. It only chooses in advance between blocked customers and wrong balances.',
    },
    'restart-3': {
      caption: RESTART,
      explanation:
        'Compare the total with the 500 that the bank began with. Money that was created or lost in an earlier round still shows in it. A yes without the money overdraws an account, but does not change the total. Next, bots will follow each rule without a slip.',
    },
    'wrong-guess': {
      caption: 'These bots always guess abort. The coordinator’s commit reached n2, but not n3.',
      outcome: 'Boris pays 20, and Cleo gets nothing.',
      explanation:
        'n2 took the money from Boris, as it was told. n3 gave up waiting and aborted, so the money never arrived, and the total is 480. Guessing commit fails in the same way when the decision was abort.',
    },
    compare: {
      caption: 'Bots try each rule on two transfers. One was aborted, and the other committed.',
      outcome: 'Guessing makes the total wrong. Waiting blocks customers.',
      explanation:
        'Guessing commit created money, and guessing abort destroyed some. Only waiting kept the total at 500, but the customers of the locked accounts were not served. Two-phase commit chooses to wait.',
      say: 'This resembles the choice in the CAP theorem: serve the customer, or be sure to be right.',
      checks: {
        available: { label: 'Customers', yes: 'Served', no: 'Timed out' },
        correct: { label: 'Total money', yes: 'Correct', no: 'Wrong' },
      },
    },
    result: {
      reason: 'A node in doubt cannot tell a commit from an abort, so its account stays locked.',
      say: '“A Raft election by hand” elects the leader of a group that could keep the coordinator’s decision.',
    },
    'free-to-abort': {
      caption: 'After a no, only an abort is possible, so n2 locks nothing. n3 voted yes, and must wait.',
      explanation:
        'A coordinator may commit only if every participant voted yes. So n2 already knows the outcome, and can abort at once. n3 does not know about n2’s vote, so n3 alone is in doubt.',
    },
    apply: {
      explanation:
        'This time, imagine that you are n2. Your customer Boris has 100, so you vote no on a transfer of 300. Then the coordinator crashes. Think about which outcomes are still possible.',
    },
    summary: {
      takeaway:
        'Two-phase commit changes all accounts or none. The price: a node that has voted yes must wait for the coordinator, however long that takes.',
      explanation:
        'A yes gives up the right to decide alone. If the coordinator then goes silent, waiting blocks the account, and a guess can be wrong.',
      faq: [
        {
          question: 'Could the participants ask each other?',
          answer:
            'That helps if one of them has heard the decision, or has not voted yes. If all voted yes and none has heard, they must still wait for the coordinator.',
          forStudents: true,
        },
      ],
    },
  },
  apply: {
    question:
      'In two-phase commit, you have voted no, and the coordinator goes silent. What may you safely do?',
    choices: ['Abort at once', 'Commit at once', 'Nothing but wait'],
    explains:
      'A coordinator may commit only with every yes, so after your no the outcome can only be abort. Only a participant that voted yes is in doubt.',
  },
};
