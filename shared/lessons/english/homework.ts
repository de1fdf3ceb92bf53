/** What a class does at home after each week of a semester. */
export const homework: readonly string[] = [
  'Find a partition that stops a cluster of seven nodes.',
  'Choose W and R for five copies, one of which may be lost.',
  'Set prices for refused and duplicate orders, and choose a system.',
  'Pick an app that you use. Choose CP or AP for three of its features.',
  'Look at three status pages. Do they count running servers or successful requests?',
  'Name one kind of data that may use last write wins, and one that must not.',
  'Make a read stale although W + R > N.',
  'Describe a payment that can safely be sent twice.',
  'Break the lock with a pause of your own.',
  'Make a lesson of your own. The class plays the best ones.',
];
