import { defineMessages } from '#shared/text/define-messages.ts';

export const t = defineMessages({
  cut: 'Cut {links}',
  cutInto: 'Cut into {shape}',
  isolated: 'Isolated {node}',
  crashed: 'Crashed {node}',
  paused: 'Paused {node}',
  skewed: 'Clock of {node} {offset}',
  jumped: 'Clock of {node} jumped by {offset}',
  diskLost: '{fault}, disk lost',
  serverOnly: '{fault}, server process only',
  drifting: '{fault}, gaining {share}',
  partlyHealed: '{fault} (partly healed)',
  trafficOnly: '{traffic, select, clients {clients only} other {replicas only}}',
  flapping: '{down} down, {up} up',
  nodeCount: '{count, plural, one {# node} other {# nodes}}',

  delay: 'delay {ms} ms',
  jitter: 'jitter {ms} ms',
  loss: 'loss {share}',
  duplication: 'duplication {share}',

  'shape.halves': 'two halves',
  'models.halves':
    'The link between two equally sized rooms fails, so there may be no majority on either side.',
  'shape.minority': 'minority and majority',
  'models.minority': 'A minority of the nodes loses its uplink. The other side still has a majority.',
  'shape.sides': 'several sides',
  'models.sides': 'A backbone failure leaves several islands, possibly none with a majority.',
  'shape.bridge': 'a bridge',
  'models.bridge': 'Two halves can’t reach each other, but one node can still reach both.',
  'shape.star': 'a star',
  'models.star': 'Every node can reach only one central node, as with a misconfigured hub.',
  'shape.ring': 'a ring of majorities',
  'models.ring':
    'Routing partly fails: every node can still reach a majority, but each reaches a different one.',
});
