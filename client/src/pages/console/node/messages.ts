import { defineMessages } from '#shared/text/define-messages.ts';

/** The faults of a node, which the guide offers when one is tapped. The rest of the Node drawer is in `words.ts`. */
export const t = defineMessages({
  title: 'Node faults',
  inspect: 'Inspect',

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
});
