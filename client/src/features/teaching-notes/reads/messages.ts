import { defineMessages } from '#shared/text/define-messages.ts';

/** A teacher’s notes for the auction. They are read aloud, so they should sound like speech. */
export const t = defineMessages({
  'warmUp.say':
    'This is an auction, and the price rises every three seconds. To read the price, you can ask your node’s own copy, or a majority of the nodes. Try both buttons, and compare how long they take.',
  'warmUp.ask': 'Nothing is broken. Why does asking a majority take longer?',
  'warmUp.answer':
    'Your own copy needs no message. For the other read, your node asks the leader, and the leader checks with a majority that it still leads. Those messages take time.',
  'warmUp.then': 'Everybody has eight reads. Go on when most have tried both buttons.',

  'predict.say':
    'I am about to cut the network. The bidding goes on, but only on the side with a majority. What will each button tell the smaller side? Vote on your own.',
  'predict.private':
    'The smaller side’s own copies will give an old price, and its majority reads will not be served. Do not reveal that yet.',
  'predict.then': 'Wait until most have answered. The cut closes the vote, and everybody gets new reads.',

  'cut.say': 'Try both buttons, and compare your answer with the price on the wall.',
  'cut.ask': 'Somebody from each side: what does the ticket cost?',
  'cut.answer':
    'The side with a majority sees the price rise. On the other side, the own copy stays at an old price, and a majority read waits and then ends unanswered.',
  'cut.answer.noMajority':
    'No side has a majority, so no bid is confirmed, and the price stops rising. Your own copy still answers, but no majority read is served.',
  'cut.then':
    'Give the class 30 seconds before you heal, because a majority read can take 10 seconds to time out.',

  'heal.ask': 'Could your phone tell whether its price was the latest?',
  'heal.answer':
    'Not from its own copy, because an old price looks just like a current one. An error at least tells you that you do not know.',

  'result.say': 'Look at your phone. It shows what you were told, and what was true at that moment.',
  'result.ask': 'Which read would you use to show the price, and which to name the winner?',
  'result.answer':
    'Your own copy is good enough to show the price, because an old price does little harm. To name the winner, you need the latest bid, so ask a majority.',
  'result.tradeOff':
    'An answer that misses a confirmed write is called a stale read. A node that is cut off can give a stale price and stay available, or give an error and stay consistent.',
  'result.untested':
    'This run did not show both outcomes. To see them, play again, cut A from B, and give side A 30 seconds to try both buttons.',

  'reply.fresh-fresh':
    'The new bids are on the other side, and no message gets through. A node cannot give a price that it has never heard.',
  'reply.stale-stale':
    'A majority read does not fall back on the node’s own copy. If it cannot check that a price is the latest, it gives no price at all.',
  'reply.error-error':
    'Reading your own copy needs no message, so the cut cannot stop it. The node answers with the last price that it heard.',

  'lag.question': 'Why can my own copy be stale on a healthy network?',
  'lag.answer':
    'A confirmed bid takes a moment to reach every copy. A read in that moment misses the bid, but the copy soon catches up.',
  'always.question': 'Is a majority read always up to date?',
  'always.answer':
    'In etcd it is, because the leader first checks that it still leads, and the node waits for every confirmed write. Such a read is called linearizable. In other databases, just asking a majority is not always enough.',
  'name.question': 'What does etcd call reading your own copy?',
  'name.answer':
    'etcd calls it a “serializable” read. That is etcd’s own term, and does not mean the same as serializable transactions.',
  'cause.question': 'Would this have happened without the cut?',
  'cause.answer':
    'To find out, the same reads were replayed without the faults. The wall gives those numbers too.',
  'members.question': 'Does a majority mean more than half of our phones?',
  'members.answer':
    'Not in a class of this size. As in a real large cluster, only a few nodes vote, the hubs, and a majority means more than half of those. Your node forwards the read to one of them.',
});
