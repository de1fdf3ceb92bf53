import type { Workload } from './workload.ts';

export const feed: Workload = {
  id: 'feed',
  title: 'Social feed',
  summary: 'Post to the feed and like it. How many likes does it end up with?',
  invariant: 'Every like counts once, and no post is lost.',
  anomaly: 'Concurrent likes are lost, or a retried like counts twice.',
  offers: [
    { kind: 'like', keys: ['likes'], values: [], share: 6 },
    { kind: 'post', keys: ['wall'], values: ['hello', 'anyone here?', 'nice', 'see you'], share: 2 },
    { kind: 'read', keys: ['likes', 'wall'], values: [], share: 2 },
  ],
  freeKeys: false,
};
