import { defineMessages } from '#shared/text/define-messages.ts';

/** A class’s story: in the replay, the saved file, the report and the summaries after class. */
export const t = defineMessages({
  slowMotion: 'Slow motion',
  myClass: 'My class',
  'myClass.alone': 'My story',
  theClass: 'The class',
  'intro.canvas':
    'Every painter was a node: one computer of a database, with its own copy of a picture. The first to paint a cell keeps it. In each round, the network between the nodes was cut, and then healed.',

  'title.attempt': '{title} (try {attempt})',
  'title.task': '{title}, task {number}',
  'title.cluster': '{title}, cluster {cluster}',
  'title.picture': 'Painting on {system}',
  'title.freePlay': '{workload} on {system}',
  'title.unknown': 'Part {number} of the class',
  'title.comparison': 'Three systems compared',
  'title.twoSystems': 'With and without a majority',
  'title.slides': 'Slides',
  'title.slide': 'Slide {first}',
  'title.slideRange': 'Slides {first} to {last}',
  'title.question': 'Question',
  'title.case': 'Practice case',
  'title.slideQuestion': 'Question about slide {slide}',
  'title.ending': 'What to remember',
  system: 'System: {system}',
  'system.split-brain': 'System: last write wins',
  'system.merge': 'System: vector clocks',

  'system.regions-failover': 'System: failover without a majority',
  chapters: 'Chapters',

  'slides.missing': 'The teacher showed their own slides here. They are not included.',
  'picture.missing': 'The class saw a slide or picture beside this question. It is not included here.',
  'slide.missing': 'The class saw slide {slide} beside this question. That slide is not included here.',

  'state.preparing': 'This part is being replayed. It will appear in a moment.',
  'state.damaged': 'The recording of this part is damaged, so some or all of it is missing.',
  'state.gone': 'The recording of this part has expired or was deleted.',

  'cut.heading': 'The network is cut.',
  'cut.confirmed': 'The network is cut. Every side still says “yours”.',
  'cut.blocked': 'The network is cut. In {blocked}, no stroke is confirmed.',
  'cut.sides': 'The cut left these sides: {sides}.',
  'cut.quorum':
    'A <b>quorum</b> is a majority of the nodes that have a vote. etcd needs one to elect a leader and to confirm a stroke, and only one side can have it.',
  'cut.side': 'Strokes sent in {side}',
  'cut.all': 'All strokes',
  'cut.you':
    '<b>You were in {group}, at node <name>{node}</name>.</b> {count, plural, one {Your stroke is} other {Your # strokes are}} ringed.',
  'cut.youHidden': '<b>You were in {group}, at node <name>{node}</name>.</b>',
  'cut.told.yours': '{count, number} confirmed as “yours”.',
  'cut.told.taken': '{count, number} answered “taken”: somebody else was first.',
  'cut.told.refused': '{count, number} refused.',
  'cut.told.unanswered': '{count, number} unanswered: you were told neither yes nor no.',
  'cut.told.waiting': '{count, number} left waiting for an answer.',
  idle: '<b>Your node was <name>{node}</name>.</b> No strokes in this round since you joined.',
  absent: 'This part was before you joined, or while you were away.',
  seat: 'You played node <name>{node}</name>.',
  'role.leader': 'Your node was the leader: it decided who was first.',
  'role.former-leader': 'Your node was the leader until the cut.',
  'role.elected': 'Your node was elected leader during the cut, and decided who was first.',
  'role.follower': 'Your node was a follower: the leader, <name>{leader}</name>, decided who was first.',
  'role.leaderless': 'Your node was a follower, and the cut left it without a leader.',
  'role.cache': 'Your node was a watch cache: it had no vote, and sent strokes to a hub.',
  'role.alone': 'Your node answered from its own copy, without asking anybody.',
  'why.quorum':
    '<b>Why?</b> Your side had {reached, number} of the {voters, number} {isCache, select, true {hubs} other {nodes}}. A quorum is {needed, number}, so it could confirm strokes once it had a leader.',
  'why.noQuorum':
    '<b>Why?</b> Your side had {reached, number} of the {voters, number} {isCache, select, true {hubs} other {nodes}}. A quorum is {needed, number}, so it could confirm nothing during the cut.',
  'why.leader': '<b>Why?</b> Only a node that can reach a leader with a quorum gets a stroke confirmed.',
  'why.split-brain':
    '<b>Why?</b> Neither node had seen the other’s stroke. When the copies met, the later stroke won.',
  'why.merge':
    '<b>Why?</b> Neither node had seen the other’s stroke, so neither stroke could replace the other.',
  'why.noRival':
    '<b>Why?</b> Your node did not wait for the other side, and none of your cells was promised twice.',
  'dropOut.label': 'Switching nodes off',
  'dropOut.stopped': 'With {fewestOn, number} of {total, number} nodes on, painting stopped.',
  'dropOut.continued': 'With {fewestOn, number} of {total, number} nodes on, there was still a quorum.',
  'dropOut.off': 'Your node was among those switched off.',
  'dropOut.on': 'Your node stayed on.',
  'dropOut.why':
    'etcd needs a quorum of {needed, number}. To the others, a node that is off looks like one that is cut off.',

  leftInCut: 'This round stopped during the cut.',
  'leftInCut.detail': 'It ended before the network was healed, so it has no result.',

  'result.label': 'After the heal',
  'result.picture': 'The picture after the heal',
  'result.legend.lost': 'A cross marks a lost stroke, in the colour of its side.',
  'result.legend.disputed': 'A split square has two owners.',
  'result.legend.errors': 'A slash marks a refused stroke, and a question mark an unanswered one.',
  'result.class': '<b>Overall:</b> {text}',
  'result.side': '{count, plural, one {# stroke} other {# strokes}} in {side}',
  'takeaway.availability':
    '<b>This system gave up availability.</b> It left requests unserved rather than risk a wrong answer.',
  'takeaway.consistency':
    '<b>This system gave up consistency.</b> Its copies made promises that contradict each other.',

  'merge.picture': 'The picture after the merge',
  'merge.pairs':
    'Rivals first chose in pairs: {settled, plural, one {# cell was} other {# cells were}} settled, and {conflicting, number} conflicted again.',
  'merge.rule': 'One rule decided the rest. {rule}',
  'merge.ruleUnfinished': 'A rule was chosen, but did not reach every cell. {rule}',
  'merge.own':
    'In the merge you kept {kept, number} of your disputed cells, and lost {lost, number}.{open, plural, =0 {} one { # is still disputed.} other { # are still disputed.}}',
  'merge.pair.kept': 'You and another painter settled a cell that you both owned, and you kept it.',
  'merge.pair.gave': 'You and another painter settled a cell that you both owned, and they kept it.',
  'merge.pair.conflict': 'You and another painter disagreed about who keeps a cell, so it conflicted again.',

  'comparison.heading': 'Your last round, replayed on three systems',
  'comparison.classHeading': 'The last round, replayed on three systems',
  'comparison.twoSystems': 'The last cut, on both systems',
  plans: '{count, number} of the class’s {total, plural, one {# plan} other {# plans}} reached the goal.',
  'comparison.class': 'Overall: {cost}',

  'question.changed': 'Before the discussion, you chose “{answer}”.',
  'question.yours': '<b>Your answer:</b> {answer}',
  'question.answer': '<b>Answer:</b> {answer}',
  'question.repeated': 'This question was asked again, for no mark.',
  'question.missed': 'You did not vote.',
  'question.pending': 'No result yet.',
  'question.superseded': 'A later attempt counts instead.',
  'mark.right': 'Right',
  'mark.wrong': 'Wrong',
  why: 'Why',
  'prediction.votes': 'How the class voted',
  'prediction.votes.alone': 'Your prediction',
  'prediction.right': 'Your prediction was right.',
  'prediction.wrong': 'Not what you predicted.',
  'prediction.unmarked': 'The prediction',

  'lesson.answers': 'How the class answered',
  'lesson.questions': 'More questions',
  'lesson.unfinished': 'The class did not reach this lesson’s result.',
  'lesson.term': '<b>{term}:</b> {definition}',
  'freePlay.result': 'What became of the requests',
  'freePlay.requests': 'Latest requests at your node, <name>{node}</name>',
  'freePlay.writes':
    'Writes: {ok, number} confirmed, {refused, number} refused, {unanswered, number} unanswered, {lost, number} confirmed but lost.',
  'freePlay.writes.unsplit':
    'Writes: {ok, number} confirmed, {errors, number} refused or unanswered, {lost, number} confirmed but lost.',
  'freePlay.noWrites': 'Nobody wrote anything.',
  'freePlay.conflicts': '{count, plural, one {# conflict} other {# conflicts}}.',
  'freePlay.clusters': 'The counts cover {count, number} clusters.',

  soFar: 'That is the class so far.',
  'soFar.alone': 'That is your game so far.',

  theorem: 'The CAP theorem: during a network partition, no system can guarantee both.',

  'cap.heading': 'The CAP theorem',
  'cap.theorem':
    'While the network is partitioned, a system cannot be both consistent and available. It has to give up one.',
  'cap.c':
    '<b>Consistency:</b> the system behaves like a single copy, so no two answers contradict each other.',
  'cap.a':
    '<b>Availability:</b> every request to a running node is served, without an error or a wait for the heal.',
  'cap.p':
    '<b>Partition tolerance:</b> the system has to cope when the network is cut. Cuts happen, so you cannot opt out.',
  score: 'Your answers: {right, number} of {total, number} right',
  'marks.answered': 'You answered {right, number} of {total, plural, one {# question} other {# questions}}',
  'marks.points': 'Your points: {right, number} of {total, number}',
  'marks.given': 'Your teacher gave you this point.',
  'marks.counts.first': 'If you voted twice on a question, your first answer counts.',
  'marks.counts.last': 'If you voted twice on a question, your last answer counts.',
  'marks.counts.any': 'Any answer earns a point, right or wrong.',
  'marks.partial':
    'You have also taken part on another device. Your total appears here once your teacher confirms that both are yours.',
  'marks.about': '“{question}” {corrections}',
  'marks.vote.first': 'For this question, your first answer counts.',
  'marks.vote.last': 'For this question, your last answer counts.',
  'marks.keyChanged': 'Your teacher set the right answer to “{answer}”.',
  'marks.leftOut': 'Your teacher left this question out of the marks.',
  'marks.counted': 'Your teacher counts this question.',
  'marks.uncounted': 'This does not count towards your marks.',
  'marks.carried': 'Your answer from an earlier attempt counts.',
  'marks.forAnswering': 'You get a point for answering.',
  revision: 'Revision page',

  loading: 'Loading the class…',
  'loading.alone': 'Loading your story…',
  empty: 'Nothing to tell yet. Each round and lesson appears here after its result.',
  'failure.none': 'This class has expired or was deleted.',
  'failure.private':
    'This class is only for its own students and its teacher. Open it in the browser that you joined with.',
  'failure.unreachable': 'Couldn’t load the class. Check your connection, then try again.',
  'failure.unreachable.alone': 'Couldn’t load your story. Try again.',
  retry: 'Try again',
  'cut.crashes': 'Nodes crash, but no link is cut.',
});
