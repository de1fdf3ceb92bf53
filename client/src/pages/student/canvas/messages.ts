import { defineMessages } from '../../../text/define-messages.ts';

/** The canvas on a phone: painting, the prediction and the result. */
export const t = defineMessages({
  'heading.ready': 'Get ready to paint',
  'heading.paint.house': 'Paint the house: {left, number} left',
  'heading.paint.heart': 'Paint the heart: {left, number} left',
  'heading.paint.free': 'Paint any free cell',
  'heading.finished': 'Your shape is full',
  'heading.dropOut': 'Can they paint without you?',
  'heading.catchUp': 'The network is back',
  'heading.leader': 'Every stroke goes through you',
  'heading.follower': 'Your node follows the leader',
  'heading.leaderless': 'Your node looks for a leader',
  'heading.cache': 'Your node watches a member',
  'heading.alone': 'Your node keeps its own copy',
  'heading.peer': 'Your node is still at work',
  'heading.spare': 'Your node is a spare',
  'heading.paused': 'Your node is paused',
  'heading.down': 'Your node has crashed',
  'heading.off': 'Your node is switched off',

  pick: 'Pick for me',
  grid: 'Your node’s copy of the picture. Arrow keys move, and Enter paints.',
  cell: 'Row {row, number}, column {column, number}: {state}',
  'cell.free': 'free to paint',
  'cell.outside': 'outside your shape',
  'cell.painted': 'painted by {groups}',
  'cell.yours': 'confirmed as yours',
  'cell.waiting': 'waiting for an answer',
  'cell.taken': 'already taken',
  'cell.failed': 'got an error',
  'cell.unknown': 'got an error',

  'hint.rule': 'The first to paint a cell keeps it.',
  'hint.tap': 'Tap a dotted cell.',
  'hint.closed': 'Painting is over for this picture.',
  'hint.stopped': 'You can paint when it is back.',
  'hint.painted': 'That cell is taken. Tap a dotted one.',
  'hint.outside': 'Only dotted cells can be painted.',
  'hint.drag': 'Don’t drag: tap one cell at a time.',
  'hint.notSent': 'That stroke was not sent.',

  'told.sending': '{count, plural, one {Your stroke is} other {# strokes are}} on the way…',
  'told.waiting': '{count, plural, one {Your stroke is} other {# strokes are}} waiting: {seconds, number} s',
  'told.error':
    '{count, plural, one {# stroke} other {# strokes}} got an error{seconds, plural, =0 {} other { after # s}}.',
  'told.contested': 'Others painted {count, number} of your cells too!',
  'told.waited': 'You waited {seconds, number} s for an answer.',
  'told.taken': 'Taken: somebody else was first.',
  'told.yours': '{count, plural, one {# cell} other {# cells}} confirmed as yours.',

  'prediction.right': '<b>You predicted it.</b>',
  'prediction.wrong': '<b>Not as you predicted.</b> It was “{answer}”.',
  'prediction.neutral': '<b>You predicted</b> “{mine}”.',

  why: 'Why?',
  'why.leader.reached':
    'You were the leader. During the cut you reached {answering, number} of {voters, number} {hasNonVoters, select, true {voting nodes} other {nodes}}, a majority, so you could confirm strokes.',
  'why.leader.missed':
    'You were the leader, but during the cut you reached only {answering, number} of {voters, number} {hasNonVoters, select, true {voting nodes} other {nodes}}. A majority is {needed, number}.',
  'why.leader.unchecked': 'You were the leader during the cut, so your node decided who was first.',
  'why.follower.served':
    'During the cut your node could still reach a leader, <name>{node}</name>, which decided who was first.',
  'why.follower.troubled':
    'For most of the cut your node followed <name>{node}</name>. A stroke waits or fails whenever no leader can confirm it.',
  'why.leaderless.missed':
    'During the cut your node reached only {answering, number} of {voters, number} {hasNonVoters, select, true {voting nodes} other {nodes}}. Without a majority of {needed, number}, it had no leader to confirm strokes.',
  'why.leaderless.deposed':
    'You led until the cut left you with {answering, number} of {voters, number} {hasNonVoters, select, true {voting nodes} other {nodes}}. Without a majority of {needed, number}, nobody there could confirm strokes.',
  'why.leaderless.electing': 'For most of the cut your node had no leader to confirm strokes.',
  'why.member.served':
    'During the cut your node watched <name>{node}</name>. That member still had a leader, which decided who was first.',
  'why.member.troubled':
    'For most of the cut your node’s member had a leader. A stroke waits or fails while the members elect one, or while your node looks for another member.',
  'why.member.leaderless':
    'During the cut your node’s member had no leader to confirm strokes. A leader needs a majority of the members, and phones have no vote.',
  'why.member.silent':
    'For most of the cut your node heard from no member, and only members can confirm strokes.',
  'why.unseen': 'In this system, only a node that can reach a leader gets a stroke confirmed.',
  'why.alone': 'Your node answered without asking anybody, so the cut did not hold it up.',
  'why.alone.overwrites':
    'Your node answered without asking anybody. When the copies met, the later stroke won.',
  'why.alone.keepsBoth':
    'Your node answered without asking anybody. When the copies met, neither stroke could replace the other.',
  'why.peer': 'During the cut your node could ask only the nodes on its own side.',
  'why.stopped': 'Your node was out of action for most of the cut.',
});
