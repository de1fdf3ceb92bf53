import { defineMessages } from '#shared/text/define-messages.ts';

/** A teacher’s notes for Three regions. They are read aloud, so they should sound like speech. */
export const t = defineMessages({
  'warmUp.say':
    'We are painting one picture together, and the first to paint a cell keeps it. Each tap, or stroke, is a write to the database. Groups A, B and C are three regions, such as America, Europe and Asia. The node with the crown is the leader, and every stroke goes to it. Paint a cell or two.',
  'warmUp.then': 'Start the task when everybody has found the crown. The class will choose the cuts.',

  'plan.stop-one':
    'Every stroke goes straight to the leader, which needs a majority of all nodes. Regions do not pass messages on for each other. You may cut one link. Choose it so that one region cannot paint.',
  'plan.stop-all':
    'Now stop the painting in all three regions, with as few cuts as you can. Plan your cuts on your phone.',
  'plan.two-leaders':
    'This is a simpler database, called primary and replicas. Its leader confirms strokes without waiting for anybody. If nodes hear nothing from it for three seconds, one takes over without a vote. Plan cuts that give two leaders.',
  'solution.stop-one':
    'It works to cut a link between the leader’s region and one other region. Do not reveal that yet.',
  'solution.stop-all':
    'It takes all three cuts, because any two regions that can talk are a majority. Do not reveal that yet.',
  'solution.two-leaders': 'It works to cut both links of any one region. Do not reveal that yet.',
  'plan.then':
    'Let somebody defend their plan. Then press the large button, or play any other plan. Plans earn no marks.',
  'free.say': 'Tell me which links to cut, and what you expect to happen.',

  'settling.say':
    'Each task has a new picture. Watch your node for a few seconds, until the painting starts.',
  'settling.ask': 'How can a node notice that its leader is gone?',
  'settling.answer':
    'The leader sends small messages all the time, which are called heartbeats. A node can only notice that they have stopped. It cannot tell why.',
  'cut.say': 'Paint, and put your hand up if your strokes wait, go unanswered or are refused.',
  'cut.say.leaders': 'If your phone shows a crown, hold it up. Everybody: paint!',
  'cut.then': 'Let everybody paint for about 20 seconds, and then heal the network.',
  'heal.ask': 'Did our cuts do what we expected?',
  'heal.answer':
    'They did if the task’s goal was reached. The result shows which regions could paint, and who led them.',

  'stranded.ask': 'Every region still had a working link. Why could one of them not paint?',
  'stranded.answer':
    'Strokes go straight to the leader, and that region’s link to the leader was cut. The third region does not pass strokes on.',
  'majority.ask': 'Why could the others paint, but not the region that was cut off?',
  'majority.answer':
    'The others still had a majority of all nodes, which is called a quorum. A leader needs one, both to be elected and to confirm a stroke.',
  'noMajority.ask': 'Every node was running. Why could nobody paint?',
  'noMajority.answer':
    'No side had a majority of all nodes. Without one, no leader can be elected, and no stroke can be confirmed.',
  'twoLeaders.ask': 'Could either leader have known about the other?',
  'twoLeaders.answer':
    'No. A crashed leader and a cut link look the same: no message arrives. Having two leaders at once is called split brain.',
  'twoLeaders.say':
    'After the heal, the older leader copies the newer leader’s picture. So its side loses everything that it painted during the cut, even in cells that nobody else wanted.',
  'result.then':
    'Before you move on, check the plans. Each student then sees what their own cuts would have done.',

  'plans.say': 'Every plan is replayed on the same cluster. Your phone shows what yours would have done.',
  'lesson.stop-one.ask':
    'With the right cut, the stopped region still reaches a majority. Why doesn’t it elect its own leader?',
  'lesson.stop-one.answer':
    'It would need votes from the third region. But the third region still hears the old leader, so it refuses to vote for a new one.',
  'lesson.stop-all.ask': 'Why is it not enough to cut off the leader’s region?',
  'lesson.stop-all.answer':
    'The other two regions are a majority, or quorum. They hold a leader election, and go on painting with their new leader.',
  'lesson.two-leaders.ask': 'With two leaders, both sides say “yours”. Whose picture survives the heal?',
  'lesson.two-leaders.answer':
    'The newer leader’s, even if it leads one region against two. The other side copies that picture, and loses what it painted during the cut.',
  'plans.unusual':
    'The cluster was not in its usual state before the cut, so the usual answer may not hold. The wall shows what each plan really does.',

  'reply.harmless':
    'After that cut, every region still reaches the leader directly. Strokes never needed that link, so nothing changes.',
  'reply.replacesLeader':
    'That only replaces the leader. The other two regions are a majority, so they elect a new one and go on.',
  'reply.stopsOne':
    'That stops only one region. The leader still reaches a majority, so the other two regions go on.',
  'reply.unstable':
    'With one cut, the third region hears both leaders. So they keep replacing each other, and neither lasts.',

  'relay.question': 'Why doesn’t the third region pass the messages on?',
  'relay.answer':
    'Routers often find such a detour, and then the database sees no partition at all. But a wrong firewall rule can block just one pair of regions, and etcd does not route around that.',
  'leader.question': 'Why have a leader at all?',
  'leader.answer':
    'One node puts all strokes in order, so everybody agrees on who was first. The price is that every stroke must reach that node.',
  'read.question': 'Can a region without a quorum still answer a read?',
  'read.answer':
    'It has a copy, but cannot promise that the copy is the latest, because others may have written since. So by default, etcd does not serve the read either.',
  'merge.question': 'Why don’t the two leaders merge their pictures?',
  'merge.answer':
    'This database knows only one way to catch up: copy the leader. It has no rule for combining two histories, so it throws one away.',
  'waitLonger.question': 'Would it help to wait longer before taking over?',
  'waitLonger.answer':
    'It helps against short interruptions, but a real crash then stops the database for longer. And any partition that outlasts the wait still gives two leaders.',

  'compare.say': 'The same strokes and cuts run on both databases: one with a majority, and one without.',
  'compare.ask': 'What does a majority cost, and what does it prevent?',
  'compare.answer':
    'A region that cannot reach a majority gets errors. But two majorities always share a node, so only one leader can confirm strokes, and no confirmed stroke is lost.',
});
