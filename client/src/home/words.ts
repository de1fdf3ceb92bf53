/** Words of the start page: instructors open a classroom here, and students find the door. */
export const home = {
  lead: 'A class becomes a cluster.',
  text: 'Every browser is one node. Cut the links, and see for yourselves what consistency and availability cost.',
  open: 'Open a classroom',
  openText: 'For the instructor. Students join with a code; nobody needs an account.',
  lessons: 'Give a lesson',
  lessonsText:
    'Students predict, run the experiment on their phones, and see who was right. One press opens the class.',
  free: 'Or choose system and workload yourself',
  recent: 'Your recent classrooms',
  recentOpened: (when: string) => `opened ${when}`,
  forget: 'Forget this classroom on this device',
  recordings: 'Recordings',
  replay: 'Replay a file',
  check: 'Test my connection',
} as const;
