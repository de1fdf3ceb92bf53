import { defineMessages } from '#shared/text/define-messages.ts';

/** A teacher’s notes for the rounds on the canvas. They are read aloud, so they should sound like speech. */
export const t = defineMessages({
  'lobby.say':
    'A large database keeps copies of its data on many computers, which are called nodes. Today, your phones are those nodes. Scan the code on the wall to join.',

  'warmUp.say':
    'We are painting one picture together, and the first to paint a cell keeps it. Tap a cell or two of the shape on your phone. Each tap, or stroke, is a write to the database.',
  'warmUp.ask': 'Your phone has its own copy of the picture. How do other people’s strokes get there?',
  'warmUp.answer':
    'The nodes send each other messages over the network. Keeping copies up to date in this way is called replication.',
  'warmUp.then': 'When everybody has painted a cell or two, go on to the prediction.',
  'copies.question': 'Why keep more than one copy?',
  'copies.answer':
    'If one computer fails, the others still have the data. And users can ask a copy that is close to them.',
  'shapes.question': 'Why do we have different shapes?',
  'shapes.answer':
    'Each group has its own shape, and the shapes need many of the same cells. So the groups compete for those cells.',

  'predict.quorum':
    'This database is called etcd. It tells you “yours” only when more than half of all nodes have stored your stroke.',
  'predict.members':
    'This database is called etcd. A few of its nodes, the hubs, decide for all. It tells you “yours” only when more than half of the hubs have stored your stroke.',
  'predict.lastWriteWins':
    'In this database, your node answers at once, without asking any other. It stamps each stroke with the time on its own clock. If two strokes meet in one cell, the later timestamp wins.',
  'predict.vectorClocks':
    'In this database, your node answers at once, without asking any other. With each stroke, it records which strokes it had already seen. A stroke can replace only a stroke that its node had seen.',
  'predict.other': 'Read this database’s rule on the wall.',
  'predict.vote':
    'We will start a new, blank picture, and I will cut group A off. What will happen? Vote on your own.',
  'predict.then': 'Wait until most have answered, and then show the votes.',
  'expected.quorum':
    'Answer 2 will come true. At most one side can have a majority, so somebody cannot paint. Do not reveal that yet.',
  'expected.lastWriteWins':
    'Answer 3 will come true. Both sides say “yours”, and the heal keeps only the stroke with the later timestamp. Do not reveal that yet.',
  'expected.vectorClocks':
    'Answer 4 will come true. Both sides say “yours”, and neither stroke has seen the other, so the heal keeps both. Do not reveal that yet.',
  'votes.say': 'Who will defend their answer? Tell us why you chose it. Who disagrees?',
  'votes.none': 'Let’s cut the network and find out.',
  'votes.then': 'Cut the network. That also lets the phones send strokes again.',

  'cut.say':
    'Every node is still running, but the sides cannot reach each other. This is called a network partition. Paint, and watch what your phone answers.',
  'cut.say.other': 'Paint, and watch what your phone answers.',
  'cut.ask': 'Somebody from each side: what does your phone say?',
  'cut.answer.majority':
    'Only the side with a majority can be told “yours”. Elsewhere, strokes wait, go unanswered or are refused.',
  'cut.answer.noMajority':
    'No side has a majority, so nobody is told “yours”. Strokes wait, go unanswered or are refused.',
  'cut.answer.alone':
    'Every side is told “yours” for a cell that looks blank. A node that answers alone does not even notice the partition.',
  'cut.then': 'Let everybody paint for about 20 seconds, and then heal the network.',

  'heal.ask': 'Hands up if you were told “yours”. Are you sure that the cell is still yours?',
  'heal.answer':
    'Only if the database asked a majority before it answered. Otherwise, the other side may have been told “yours” for the same cell. Let the result show it.',

  'majority.ask': 'The sides could not hear each other. Why could only one side paint?',
  'majority.answer':
    'That side had more than half of all nodes: a majority, or quorum. That left too few for a second majority, so it could safely go on.',
  'majority.answer.members':
    'That side had more than half of the hubs: a majority, or quorum. That left too few for a second majority, so it could safely go on.',
  'majority.say':
    'No cell was promised twice, so the database stayed consistent. But it did not serve all of you: it gave up availability.',
  'noMajority.ask': 'Every node was running. Why could nobody paint?',
  'noMajority.answer':
    'A stroke needs a majority, and no side had one. If half were enough, two halves could promise the same cell to two people.',
  'lost.ask': 'Could your node have known that “yours” was wrong?',
  'lost.answer': 'No. To a node, a cut link looks the same as nobody painting.',
  'lost.say':
    'All of you were served, so the database stayed available. But it promised one cell to two people: it gave up consistency. When two sides both accept writes, we call it split brain.',
  'conflict.ask': 'Both strokes were kept. So was the database consistent?',
  'conflict.answer':
    'No. It threw no stroke away, so both painters have kept theirs. But two people now own one cell. The database has only noticed the conflict, and leaves it to us to choose between them.',

  'reply.taken':
    'To say “taken”, a node would have to know what the other side has painted. But no message gets through.',
  'reply.twoOwners':
    'For that, both painters would have to be told “yours”. That takes a majority, and two sides can never both have one.',
  'reply.unavailable':
    'Here a node asks nobody before it answers. So it has nothing to wait for, and no reason to give an error.',
  'reply.keptBoth':
    'This database has room for only one stroke in a cell. When the copies meet, it keeps the later timestamp, and drops the other stroke without a warning.',
  'reply.lostOne':
    'This database does not compare times. It sees that neither painter knew of the other’s stroke, so it has no reason to prefer one, and keeps both.',

  'taken.question': 'Does “taken” mean that the database is unavailable?',
  'taken.answer': 'No. “Taken” is a correct answer. Unavailable means an error, or no answer.',
  'crashed.question': 'Did the side that could not paint crash?',
  'crashed.answer': 'No. Every node kept running. Only the messages between the sides did not get through.',
  'mixed.question': 'Isn’t the mixed picture the real harm?',
  'mixed.answer':
    'No. The shapes mix on a healthy network too. The harm is that one cell was promised to two people.',
  'repair.question': 'Doesn’t the heal repair everything?',
  'repair.answer':
    'The copies agree again, which is called eventual consistency. But a promise that was broken stays broken.',
  'healthy.question': 'Can this happen without a partition?',
  'healthy.answer':
    'Yes. A stroke takes a moment to reach the other nodes, and somebody can paint the same cell in that moment. A partition only makes the moment much longer.',
  'vectorClock.question': 'What is a vector clock?',
  'vectorClock.answer':
    'It is a list of counters, one for each node, that is stored with a stroke. It says how many of each node’s writes the stroke had seen. If neither of two strokes had seen the other, they are called concurrent.',
  'wrongTime.question': 'What if a node’s clock shows the wrong time?',
  'wrongTime.answer':
    'The same two strokes are kept. Despite their name, vector clocks count writes, and never look at the time.',
  'autoMerge.question': 'Why can’t the database merge by itself?',
  'autoMerge.answer':
    'It can, if it knows what the data means. Two shopping carts can be combined into one. But no rule can give one cell to two people.',

  'dropOut.say':
    'This time, nodes crash. When I point at you, switch your node off. Everybody else: keep painting.',
  'dropOut.ask': 'How many nodes can we switch off before the painting stops?',
  'dropOut.answer':
    'It stops when at least half are off, because the rest are no longer a majority. Do not reveal that yet.',
  'dropOut.then': 'Have a few nodes switched off at a time. In a small class, switch bots off too.',
  'dropOut.electing':
    'The leader, which puts the strokes in order, is gone. The nodes that are still on are a majority, so they are electing a new one.',
  'dropOut.stopped.ask': 'Why did the painting stop just here?',
  'dropOut.stopped.answer':
    'The nodes that are on are no longer a majority. They cannot tell whether the others have crashed, or are painting on the far side of a partition.',
  'dropOut.stopped.then':
    'Let nodes come back one at a time, until the painting resumes. Going on switches all of them on.',

  'pairs.say':
    'If your phone shows a cell that somebody else painted too, choose who keeps it. You may find the other painter, and talk.',
  'pairs.ask': 'Could we settle every cell by talking, if we had a million users?',
  'pairs.answer': 'No. A real application needs a rule that settles conflicts without asking anybody.',
  'pairs.conflict.ask': 'Some cells are in conflict again. Why?',
  'pairs.conflict.answer':
    'Their painters chose differently. Each choice is a new write, and neither write had seen the other. So even settling a conflict needs agreement.',
  'pairs.then': 'Go on when most pairs have chosen. Where only one painter has chosen, that choice decides.',
  'ruleVote.say':
    'We need one rule for all the cells that are left. Vote for the rule that you find fairest.',
  'ruleVote.ask': 'Is any of these rules fair to everybody?',
  'ruleVote.answer': 'No. Each rule takes a cell away from somebody who was told “yours”.',
  'rule.ask': 'Somebody lost a cell after all. What did we gain by keeping both strokes?',
  'rule.answer':
    'We saw the conflict, and chose how to settle it. A database that keeps only the later stroke chooses for us, and tells nobody.',

  'compare.say':
    'The same strokes and faults run on three databases. Your phone shows how each of them treated you.',
  'compare.systems':
    'The first database waits until more than half of its nodes have stored a stroke. The other two answer at once, without asking any other node. If two strokes meet in one cell, the second database keeps the later stroke, and the third keeps both.',
  'compare.ask': 'Could any database guarantee to keep every promise, and to serve everybody?',
  'compare.answer':
    'No. A node that is cut off cannot know whether a cell is still free. It must either leave you unserved, or risk a broken promise. That is the CAP theorem.',
  'compare.late':
    'Some strokes went unanswered, but were kept. They timed out just after the cut, waited in a connection, and took effect after the heal. Nobody was told “yours” for them, so no promise was broken.',
  'compare.inconclusive':
    'These strokes did not force every system to choose. The theorem is about guarantees, so one lucky run does not refute it.',
  'real.question': 'Which real databases work like these?',
  'real.answer':
    'etcd and ZooKeeper wait for a majority. Cassandra lets the later timestamp win. Riak and CouchDB can keep both versions. Most of them have settings that change this.',
  'seats.say': 'Imagine that each cell is a seat at a concert, and you sell the tickets. Choose a database.',
  'seats.ask': 'Which is worse: a customer who must try again later, or two customers in one seat?',
  'seats.answer':
    'Usually two customers in one seat. So ticket systems tend to keep consistency, and accept some errors.',
  'drawing.say': 'Now imagine an app in which friends draw together for fun. Choose a database.',
  'drawing.ask': 'Why is no system best for both concert seats and a drawing?',
  'drawing.answer':
    'A seat that is sold twice costs more than a refusal. In a drawing, a refusal costs more than a lost stroke. So you choose by what each failure costs, and by how often it happens.',
  'opinion.private': 'There is no wrong answer, and this vote earns no marks.',
  'drawing.then': 'Before you go on, have everybody tap “{button}” on their phone.',
});
