import { defineMessages } from '#shared/text/define-messages.ts';

/** What surrounds every activity. */
export const t = defineMessages({
  freePlay: 'Free play',
  resume: 'Resume time',

  views: 'Views and menu',
  openWall: 'Open the wall',
  mirror: 'Present on this screen',
  presenter: 'Presenter view',
  allControls: 'All controls',
  fullScreen: 'Full screen',
  wall: 'What the wall shows',
  progress: 'Progress',
  back: 'Back',
  notes: 'Your notes',
  faq: 'If somebody asks',
  'menu.open': 'Menu',
  finish: 'Finish for today',
  otherFaults: 'Other faults',
  try: 'Try it',
  tryNamed: 'Try it: {question}',
});
