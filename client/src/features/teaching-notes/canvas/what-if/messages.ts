import { defineMessages } from '#shared/text/define-messages.ts';

/** A teacher’s notes for the what-ifs. They are read aloud, so they should sound like speech. */
export const t = defineMessages({
  'answer.leader-in-minority':
    'The leader is the node that puts the strokes in order, and it needs a majority too. So the small side still cannot paint. The large side pauses, elects its own leader, and goes on.',
  'answer.leader-in-majority':
    'Then the large side needs no election, and paints without a pause. The small side still cannot paint, because it has no majority.',
  'answer.equal-sides':
    'Then nobody can paint, because exactly half is not a majority. That is one reason why real clusters have an odd number of servers.',
  'answer.crashes':
    'Painting goes on as long as a majority is running. To the other nodes, a crashed node and a cut link look the same.',
  'answer.fast-clocks':
    'Then A’s strokes get later timestamps, and beat even those that B paints up to a minute afterwards. Nobody gets an error, so nobody notices.',

  'predict.leader-in-minority':
    'Let’s try it. The leader is the node that puts the strokes in order, and this time it starts on the small side. Who can paint after the cut? Vote on your own.',
  'predict.leader-in-majority':
    'Let’s try it. The leader is the node that puts the strokes in order, and this time it starts on the large side. Who can paint after the cut? Vote on your own.',
  'predict.equal-sides':
    'Let’s try it. The database is the same, but this time we start with two groups of the same size. Who can paint after the cut? Vote on your own.',
  'predict.fast-clocks':
    'Let’s try it. The database is the same, but every clock in group A is a minute fast. If both sides paint a cell, whose stroke survives? Vote on your own.',
  'expected.leader-in-minority':
    'Only B will paint, after a few seconds in which it elects a new leader. Do not reveal that yet.',
  'expected.leader-in-majority': 'Only B will paint, and without a pause. Do not reveal that yet.',
  'expected.equal-sides':
    'Nobody will be able to paint, because neither side has a majority. Do not reveal that yet.',
  'expected.fast-clocks':
    'A’s strokes will survive, unless B paints more than a minute later. Do not reveal that yet.',
  'predict.then': 'Wait until most have answered, and then show the votes. A what-if earns no marks.',

  'result.leader-in-minority.ask': 'A had the leader. Why did that not help?',
  'result.leader-in-minority.answer':
    'A leader confirms a stroke only when a majority has stored it, and A had too few nodes. B had a majority, so it elected a new leader.',
  'result.leader-in-majority.ask': 'Why did A not elect a leader of its own?',
  'result.leader-in-majority.answer':
    'A candidate needs the votes of a majority of all nodes, and A had too few.',
  'result.equal-sides.ask': 'Why not let half of the nodes be enough?',
  'result.equal-sides.answer':
    'Then both halves would go on, and could promise the same cell to two people. Only one side can ever have more than half.',
  'result.fast-clocks.ask': 'Could anybody in B have noticed that A’s clocks were wrong?',
  'result.fast-clocks.answer':
    'No. Everybody was told “yours”, and the database only compares timestamps. So “last write wins” really means that the highest timestamp wins.',

  'reply.only-a':
    'A alone is not a majority, so nothing that A paints can be confirmed, even if it has the leader.',
  'reply.only-b': 'B had only half of the nodes this time. A majority is more than half.',
  'reply.both':
    'Two sides can never both have a majority. That is exactly what keeps a cell from being promised twice.',
  'reply.nobody': 'B has a majority, so it can go on. If a majority loses its leader, it elects a new one.',
  'reply.b': 'A fast clock shows a later time, and the later timestamp wins. So the fast clocks help A.',
  'reply.later':
    'The database cannot know which stroke was really painted later. It sees only the timestamps, and A’s were a minute ahead.',

  'tieBreak.question': 'Couldn’t the side with the leader win a tie?',
  'tieBreak.answer':
    'The other half cannot tell whether the leader is cut off or has crashed, so it could never safely take over. Real clusters avoid the tie with an odd number of servers.',
  'twoLeaders.question': 'Were there two leaders at once?',
  'twoLeaders.answer':
    'For a moment, the old leader may still believe that it leads. That does no harm, because it can confirm nothing without a majority.',
  'sync.question': 'Can’t we just set the clocks correctly?',
  'sync.answer':
    'Servers do synchronise their clocks, usually to within milliseconds. But that can fail unnoticed. And even with perfect clocks, one of the two confirmed strokes is lost.',
  'tookEffect.question': 'How can a stroke go unanswered, and be in the picture anyway?',
  'tookEffect.answer':
    'It was still on its way, and took effect after the heal. A timeout means “I don’t know”, not “no”.',
});
