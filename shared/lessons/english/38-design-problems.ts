import type { LessonWords } from '../../teaching/lesson.ts';

const served = (label: string): { label: string; yes: string; no: string } => ({
  label,
  yes: 'Works',
  no: 'Fails',
});

export const designProblems: LessonWords = {
  title: 'Five design problems',
  question: 'Posts go through the primary, and Asia is cut off from it. What still works there?',
  choices: ['Reading and posting', 'Only reading', 'Only posting', 'Neither'],
  headline: 'Only reading: a fallback does not make a feed AP.',
  term: {
    name: 'Graceful degradation',
    definition: 'Offering less instead of failing altogether.',
  },
  labels: {
    n1: 'US',
    n2: 'Europe',
    n3: 'Asia',
    'n1/client': 'Ada',
    'n2/client': 'Ben',
    'n3/client': 'Cleo',
    wall: 'feed',
    'us-share': 'US lamps',
    'asia-share': 'Asia’s lamps',
  },
  runs: {
    main: 'Feed with a primary',
    'cache-redis': 'Cache: Redis Cluster',
    'cache-majority': 'Cache: majority',
    'cache-local': 'Cache: regional copies',
    'shop-majority': 'Shop: majority',
    'shop-shares': 'Shop: regional shares',
    'shop-local': 'Shop: regional copies',
    'chat-queue': 'Chat: queued messages',
    'chat-majority': 'Chat: majority',
    'chat-latest': 'Chat: last write wins',
    'bank-majority': 'Bank: all CP',
    'bank-local': 'Bank: all AP',
    'bank-mixed': 'Bank: mixed',
  },
  decides: 'Asia’s requests during the partition: the read from its replica succeeded, and the post did not.',
  explains:
    'A replica or a cache can answer reads, although its answers may be stale. Posts still go to the one primary, which Asia cannot reach. A store is AP only if every running node can serve every request.',
  hint: 'Each of the first four problems takes about three minutes and stands alone. Before each vote, have pairs say which mistake the business can live with.',
  interview: 'Design a social feed for three continents. What happens when one is cut off?',
  answer:
    'Store each post in its own region and replicate it in the background, so that every region can read and post. If the local database fails, fall back to a cached feed. Accept that posts arrive late, and give each an ID so that retries do not duplicate it.',
  slides: {
    lobby: {
      say: 'Five systems, as an interviewer would set them. Each runs in the US, Europe and Asia, and each loses its link to Asia. Find the design that meets the requirements, and then its price.',
    },
    cache: {
      caption: 'Problem 1: a cache. A partition cuts Asia off. Which design keeps serving pages there?',
      given: 'An old page is fine. In Redis Cluster, only a master outside Asia has it.',
      options: { redis: 'Redis Cluster', majority: 'A majority store', local: 'A copy per region' },
      checks: { served: served('Page in Asia') },
      say: 'Redis Cluster gives each key one master, which serves its reads and writes. This page’s master is not in Asia.',
      cards: { n1: { button: 'Update page' }, n3: { button: 'Load page' } },
    },
    'cache-results': {
      caption: 'This cache should be AP. Redis Cluster is not: each key has one master.',
      say: 'A product’s name does not settle the question. Ask which node must answer a request.',
      faq: [
        {
          question: 'So is Redis Cluster CP?',
          answer:
            'Refusing requests does not make a store consistent. “Failover in Redis Cluster” tests that.',
        },
      ],
    },
    'cache-cost': {
      caption: 'The price of a copy per region:',
      outcome: 'Asia serves the old page, and cannot tell.',
      say: 'An expiry time limits how old a page can get. But once it has expired, a region that is cut off must choose again: serve it, or fail.',
      cards: { n1: { button: 'Update page' }, n3: { button: 'Load page' } },
    },
    shop: {
      caption:
        'Problem 2: a shop has two lamps. Asia will be cut off. How can both sides sell, but never oversell?',
      options: { majority: 'Ask a majority', shares: 'Divide the stock', local: 'Sell, merge later' },
      checks: {
        served: served('Order in Asia'),
        stock: { label: 'Two lamps', yes: 'Two sold', no: 'Three sold' },
      },
      say: 'Browsing can be AP, as in “Designing a shop”. The stock is the hard part. Three customers want the two lamps.',
      cards: { n1: { button: 'Buy lamp' }, n3: { button: 'Buy lamp' } },
    },
    'shop-results': {
      caption: 'Give each region its own share beforehand. This is called escrow.',
      say: 'Each region alone decides about its share, so it needs nobody’s agreement. Ask whether this beats the CAP theorem.',
    },
    'shop-cost': {
      caption: 'The price of dividing the stock:',
      outcome: 'The US says “sold out”, while Asia still has a lamp.',
      say: 'A single copy would have sold that lamp. So the theorem stands: the shop has only chosen a cheaper mistake than overselling.',
      cards: { n1: { button: 'Buy lamp' } },
    },
    chat: {
      caption:
        'Problem 3: a chat. A partition cuts Asia off. Which design always accepts a message, and never loses one?',
      options: { queue: 'Queue and resend', majority: 'Ask a majority', latest: 'Keep the later chat' },
      checks: {
        served: served('Send in Asia'),
        kept: { label: 'Confirmed messages', yes: 'Kept', no: 'One lost' },
      },
      say: 'Both people write into the same chat during the partition. Think about what happens after the heal too.',
      cards: { n1: { button: 'Send “Call me”' }, n3: { button: 'Send “Landed!”' } },
    },
    'chat-results': {
      caption: 'A chat should be AP, with a merge that keeps every message.',
      say: 'Two of these designs are AP, and one of them loses a message. Choosing AP is only half of a design.',
    },
    'chat-cost': {
      caption: 'The price of a queue:',
      outcome: 'Both messages are accepted, but neither has arrived yet.',
      say: 'That is why messaging apps show one tick for “sent” and two for “delivered”.',
      cards: { n1: { button: 'Send “Call me”' }, n3: { button: 'Send “Landed!”' } },
    },
    bank: {
      caption:
        'Problem 4: a bank. A partition cuts Asia off. Which design always shows a balance, and never allows an overdraft?',
      options: { majority: 'All CP', local: 'All AP', mixed: 'CP payments, AP balance' },
      checks: {
        served: served('Balance in Asia'),
        money: { label: 'Alice’s €100', yes: '€80 spent', no: '€160 spent' },
      },
      say: 'Alice has €100. She looks at her balance in Asia, and a payment of €80 arrives on each side.',
      cards: { n1: { button: 'Pay 80' }, n3: { button: 'Pay 80' } },
    },
    'bank-results': {
      caption: 'Payments ask a majority. The balance on the screen comes from the nearest copy.',
      say: 'Both kinds of request use the same store here: etcd lets each read choose. Asia’s payment is still refused.',
    },
    'bank-cost': {
      caption: 'The price of a local balance:',
      outcome: 'Asia shows €100, although only €20 is left.',
      say: 'This is safe only while no decision rests on that number. A payment must check the balance again, with a majority.',
      cards: { n1: { button: 'Pay 80' }, n3: { button: 'Show balance' } },
    },
    feed: {
      caption: 'Problem 5: a social feed. Posts go through the primary.',
      outcome: 'It copies them to a replica in each region.',
      say: 'The app reads from the primary. If that fails, it falls back to the replica in its own region, and then to a cached feed.',
      cards: { n2: { button: 'Post “Hello”', prompt: 'Start the feed from Europe.' } },
    },
    question: {
      given: 'If the primary fails, the app reads a replica or cache.',
      say: 'The designer says: “With these fallbacks we always respond, so we are AP.” Is that right?',
    },
    primary: {
      caption: 'The US posts news. Asia asks the primary for the feed.',
      outcome: 'That read fails.',
      say: 'Without a fallback, this would be an error page.',
      cards: {
        n1: { button: 'Post “News”', prompt: 'You can still reach the primary.' },
        n3: { button: 'Read from primary', prompt: 'Load the feed.' },
      },
    },
    replica: {
      caption: 'The app falls back to Asia’s replica.',
      outcome: 'It gets a feed, but without the news.',
      say: 'A cache is one more copy, and may be older still. Neither knows what it is missing.',
      cards: { n3: { button: 'Read from replica', prompt: 'Try the copy in your own region.' } },
    },
    post: {
      caption: 'Asia tries to post a photo.',
      outcome: 'It cannot reach the primary, and has no fallback for writes.',
      say: 'A replica only follows its primary. It cannot accept a post.',
      cards: { n3: { button: 'Post “Photo”', prompt: 'Share your photo.' } },
    },
    result: {
      say: 'This feed is neither CP nor AP: one read was stale, and one write failed. It can still be a sensible design.',
    },
    'local-posts': {
      caption: 'Each region stores its own posts, and sends them on later.',
      outcome: 'Both post. The feeds differ until the heal.',
      say: 'Now the feed is AP. Posts are easy to merge, because each is a new item.',
      cards: { n1: { button: 'Post “News”' }, n3: { button: 'Post “Photo”' } },
    },
    summary: { takeaway: 'For each request, ask who must answer it, and which mistake you can afford.' },
  },
  apply: {
    question: 'Posts go through one primary. Which change lets Asia post during a partition?',
    choices: ['More replicas', 'A larger cache', 'Store posts locally'],
    explains:
      'Replicas and caches only serve reads. To accept a write while it is cut off, a region must be allowed to confirm it alone.',
  },
};
