import { defineMessages } from '#shared/text/define-messages.ts';

/** The drawers’ tabs, and the controls that belong to no panel. */
export const t = defineMessages({
  'tabs.cut': 'Cut',
  'tabs.quality': 'Slow or lossy',
  'tabs.node': 'Node',
  'tabs.groups': 'Groups',
  'tabs.advanced': 'Advanced',
  'tabs.people': 'Students',
  'tabs.clusters': 'Clusters',
  'tabs.judge': 'Judge',
  'tabs.operations': 'Requests',
  'tabs.moments': 'Moments',
  'tabs.diagram': 'Space-time diagram',
  'tabs.results': 'Acts so far',

  'group.faults': 'Faults',
  'group.time': 'Time',
  'group.people': 'People',
  'group.analysis': 'Analysis',

  'time.title': 'Time',
  'time.step': 'Step',
  'time.stepText': 'Step runs the next event of the cluster in view, while time is paused.',
  'time.pace': 'Pace',
  'time.slower': 'Slower',
  'time.faster': 'Faster',
  'time.paceText': '{pace} of real time',

  pause: 'Pause time',
  skipMotion: 'Skip animations on the wall',
  rewind: 'Look back',
  rewindHint: 'Drag back to show it again on the wall',
  live: 'Live',
  past: 'The wall shows {at}. The class plays on.',
  pastPaused: 'The wall shows {at}.',
  backToLive: 'Back to live',
});
