import { defineMessages } from '#shared/text/define-messages.ts';

/** "Inside your node" on the canvas. */
export const t = defineMessages({
  job: 'Your node’s job',
  'job.leader':
    'Your node is the <b>leader</b>. Every stroke comes to it. It puts them in order, and so decides who was first.',
  'job.follower':
    'Your node is a <b>follower</b>. It passes your strokes to the leader, and stores the strokes that the leader has accepted.',
  'job.leaderless':
    'Your node has <b>no leader</b>, so nobody can confirm your strokes. They are not served until there is one.',
  'job.cache':
    'Your node is a <b>watch cache</b>. It has no vote. It sends your strokes to one hub, and gets all confirmed strokes from that hub in batches.',
  'job.alone':
    'Your node <b>answers alone</b>. If a cell is blank in its own copy, it says “yours”, and tells the other nodes afterwards.',
  'job.peer':
    'Your node is a <b>peer</b>. Each cell is stored on certain nodes, and your node asks those whether the cell is free.',
  'job.spare': 'Your node is a <b>spare</b>. It has not joined the cluster.',
  'job.paused': 'Your node is <b>paused</b>, as in a long garbage collection. It will not notice.',
  'job.down': 'Your node is <b>down</b>. What it has stored is still on its disk.',
  quorum:
    'It hears {answering, number} of {voters, number} {voterKind, select, hubs {hubs} nodes {nodes} other {voting nodes}}, itself included. A majority, or <b>quorum</b>, is {needed, number}.',
  'hub.member':
    'The cluster has {count, number} <b>hubs</b>, which bots run. Only they have a vote. A majority of them, or <b>quorum</b>, must agree on each stroke. Your node watches <name>{node}</name>.',
  'hub.relay':
    'The cluster has {count, number} <b>hubs</b>, which bots run. They pass strokes on in batches, and decide nothing. Your node talks to <name>{node}</name>.',

  place: 'Row {row, number}, column {column, number}',

  strokes: 'Your strokes',
  'strokes.none': 'You have not painted in this picture.',
  'stroke.waiting': 'No answer yet.',
  'stroke.yours': 'You were told “yours”.',
  'stroke.taken': 'You were told “taken”.',
  'stroke.failed': 'It was refused, and had no effect.',
  'stroke.unknown': 'It went unanswered, and may still take effect.',
  'stroke.abandoned': 'It went unanswered. Nothing had been written yet, so it had no effect.',
  'stroke.waited': 'You waited {seconds, number} s.',

  'topic.stroke': '{place}, painted by {painter}.',
  'topic.ack': '“OK.”',
  'topic.ack.cell': '{place}: “Got it.”',
  'topic.refusal': '“No.”',
  'topic.query': '“Is my copy up to date?”',
  'topic.query.cell': '{place}: “Is this cell free?”',

  cells: 'Cells on your node',
  'cells.none': 'Your node’s copy is blank.',
  'cells.hidden': 'Your teacher has hidden the picture.',
  'cells.all': 'Show all {count, number} cells',
  'cell.painted': 'Painted by {painter}.',
  'cell.conflict': 'Conflict: {count, number} versions, by {painters}.',
  'painter.you': 'you',
  'painter.bot': 'the bot at {node}',
  'painter.student': 'a student in {group}',
  'painter.student.alone': 'a painter in {group}',
  'painter.ungrouped': 'a student',
  'painter.ungrouped.alone': 'a painter',
  'topic.writes': 'Several strokes at once.',
  'topic.data': 'Keeping the copies in step.',
});
