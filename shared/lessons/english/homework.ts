/** What a class does at home after each week of a semester. */
export const homework: readonly string[] = [
  'Find a partition that stops a cluster of seven nodes.',
  'Look at three status pages. Do they count running servers or successful requests?',
  'Change lesson 5 so that green survives.',
  'Describe a cart in which removed items stay removed.',
  'Choose W and R for five copies, one of which may be lost.',
  'Lose a like with only two people.',
  'Describe a payment that can safely be sent twice.',
  'Get a stale read from each of the three, or say why you cannot.',
  'Read reports of three real outages. Who noticed, and for how long?',
  'Set prices for refused and duplicate orders, and choose a system.',
  'Break the lock with a pause of your own.',
  'Find a cause of partitions that lesson 26 does not cover.',
  'Make a lesson of your own. The class plays the best ones.',
];
