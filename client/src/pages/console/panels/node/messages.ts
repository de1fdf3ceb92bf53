import { defineMessages } from '#shared/text/define-messages.ts';

/** The Node tab, and the faults that the guide offers when a node is tapped. */
export const t = defineMessages({
  title: 'Node faults',
  inspect: 'Inspect',
  write: 'Write {value}',
  dropMessagesTo: 'Drop its messages to',

  'machine.down': 'crashed',
  'machine.paused': 'paused',

  'fault.crash': 'Crash, keep disk',
  'fault.crashLost': 'Crash, lose disk',
  'fault.restart': 'Restart',
  'fault.pause': 'Pause',
  'fault.resume': 'Resume',
  'fault.isolate': 'Isolate',

  'models.crash': 'A crash models a power cut or a killed process: anything not yet on disk is lost.',
  'models.crashLost': 'If the disk is lost, the machine restarts empty, as if its drive had been replaced.',
  'models.restart': 'A restart recovers the node from the data on its disk.',
  'models.pause':
    'A pause models a long garbage collection or a suspended virtual machine: the node keeps its state while time passes.',
  'models.resume': 'The node resumes where it stopped, unaware of how long it was paused.',
  'models.isolate':
    'Isolation models a failed network card: the node keeps running but can’t reach any other.',

  truth: 'This is the node’s actual state. Only you can see it.',
  none: 'Choose a node: click it in the picture, or pick one here.',
  choose: 'Node',
  term: 'Term',
  knownLeader: 'Known leader',
  nobody: 'nobody',
  clock: 'Clock',
  exact: 'exact',
  data: 'Stored data',
  noData: 'No data stored.',
  key: 'Key',
  from: 'From',
  to: 'To',
  value: 'Value',
  expected: 'Expected',
  version: 'Version',
  siblings: '{count} siblings',
  facts: 'Internal state',
  agrees: 'Browser in sync',
  agreesYes: 'yes',
  agreesNo: 'no: resyncing',
  agreesUnknown: 'not known yet',
  knowsText:
    'The node knows its own data, its role and which nodes have replied. It can’t see which links are cut.',
  reach: 'Can exchange messages with',
  reachNobody: 'nobody',
  reachAll: 'all other nodes',
  operate: 'Run an operation here',
  kind: 'Operation',

  'clock.skew': 'Clock skew',
  'clock.skewUnit': 'ms ahead (− for behind)',
  'clock.skewSet': 'Set',
  'clock.models.skew':
    'Clock skew models a lost time server: the clock is ahead or behind, and the node doesn’t know.',
  'clock.drift': 'Clock drift',
  'clock.driftUnit': 'ms gained per second',
  'clock.models.drift':
    'Drift models a bad oscillator: the clock runs fast or slow, and so do the node’s timers.',
  'clock.jump': 'Clock jump',
  'clock.jumpUnit': 'ms, once',
  'clock.jumpDo': 'Jump',
  'clock.models.jump': 'A jump models a manual clock correction or a mishandled leap second.',
});
