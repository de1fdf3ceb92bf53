import type { LessonWords } from '#shared/teaching/lesson.ts';
import { paragraphs } from '../paragraphs.ts';

const served = (label: string): { label: string; yes: string; no: string } => ({
  label,
  yes: 'Works',
  no: 'Not served',
});

export const designProblems: LessonWords = {
  title: 'Five design problems',
  question: 'Asia is cut off from the feed’s primary, and has only a replica. What still works in Asia?',
  choices: ['Reading and posting', 'Only reading', 'Only posting', 'Neither'],
  headline: 'Only reading still works, but the feed is stale.',
  term: {
    name: 'Graceful degradation',
    definition: 'When something fails, a service offers less instead of stopping altogether.',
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
    'A replica can answer reads, although its answers may be stale. Posts still go to the one primary, which Asia cannot reach. So this feed is neither CP nor AP: one read was stale, and one write did not succeed. It can still be a sensible design, because most people only read.',
  hint: 'Each of the first four problems takes about three minutes and stands alone. Before each vote, have pairs say which mistake the business can live with.',
  interview: 'Design a social feed for three continents. What happens when one is cut off?',
  answer:
    'Store each post in its own region and replicate it in the background, so that every region can read and post. If the local database fails, fall back to a cached feed. Accept that posts arrive late, and give each an ID so that retries do not duplicate it.',
  slides: {
    lobby: {
      explanation: paragraphs(
        'A worldwide service keeps copies of its data on three nodes: one each in the US, Europe and Asia. Sometimes the network breaks, and cuts Asia off. This is a network partition, and no design gets through one for free.',
        'Here are five design problems, as a job interviewer might set them. For each, find the design that meets the requirements, and then see its price.',
      ),
      say: 'Each system loses its link to Asia in the same way.',
    },
    cache: {
      caption:
        'Problem 1: a cache of web pages. A partition cuts Asia off. Which design keeps serving pages there?',
      given:
        'An old page is acceptable. Redis Cluster gives each page to one node, and this page’s node is outside Asia.',
      options: { redis: 'Redis Cluster', majority: 'Ask a majority', local: 'A copy per region' },
      checks: { served: served('Page in Asia') },
      explanation: paragraphs(
        'Redis Cluster is a popular cache. It gives each page to one node, its master, which by default handles all reads and writes of that page. This page’s master is outside Asia.',
        'In the second design, every request needs a majority: two of the three nodes. In the third, each region answers from its own copy, and passes changes on when it can.',
      ),
      cards: { n1: { button: 'Update page' }, n3: { button: 'Load page' } },
    },
    'cache-results': {
      caption: 'Only a copy per region keeps serving Asia. This cache should be AP.',
      explanation:
        'A design is AP, available in a partition, if every running node keeps answering, even from an old copy. It is CP, consistent in a partition, if it would rather fail than allow a stale read: one that returns a value that has already been replaced. Our majority design is etcd, which is CP, and Asia alone has no majority. Redis Cluster fails too, because Asia cannot reach the master.',
      say: 'A product’s name does not settle the question. Ask which node must answer a request.',
      faq: [
        {
          question: 'So is Redis Cluster CP?',
          answer:
            'No. It fails here, but it can also lose writes that it has confirmed, which a CP database never does. “Failover in Redis Cluster” tests that.',
          forStudents: true,
        },
      ],
    },
    'cache-cost': {
      caption: 'This is the price of a copy per region.',
      outcome: 'Asia serves the old page, and cannot tell that it is old.',
      explanation:
        'The zigzag is the partition. The US has updated the page, but the change cannot cross. So Asia’s read is stale. For a cache, that is better than no page at all.',
      say: 'An expiry time limits how old a page can get. But once it has expired, a region that is cut off must choose again: serve it, or fail.',
      cards: { n1: { button: 'Update page' }, n3: { button: 'Load page' } },
    },
    shop: {
      caption:
        'Problem 2: a shop has two lamps, and Asia will be cut off. How can both sides sell, but never sell too many?',
      options: { majority: 'Ask a majority', shares: 'Divide the stock', local: 'Sell, merge later' },
      checks: {
        served: served('Order in Asia'),
        stock: { label: 'Two lamps', yes: 'Two sold', no: 'Three sold' },
      },
      explanation:
        'Two customers in the US and one in Asia each want a lamp. The shop can ask a majority before each sale. It can divide the stock beforehand, so that the US and Asia each own one lamp. Or each side can sell from its own copy of the whole stock, and merge the counts when the network works again.',
      say: 'Browsing can be AP, as in “Designing a shop”. The stock is the hard part.',
      cards: { n1: { button: 'Buy lamp' }, n3: { button: 'Buy lamp' } },
    },
    'shop-results': {
      caption: 'Give each region its own share of the stock beforehand. This is called escrow.',
      explanation:
        'Each region decides alone about its own share, so it needs nobody’s agreement, and the shares never add up to more than the stock. With a majority, Asia cannot sell at all. With a full copy on each side, three customers buy two lamps.',
      say: 'Ask whether this beats the CAP theorem.',
    },
    'shop-cost': {
      caption: 'This is the price of dividing the stock.',
      outcome: 'The US says “sold out”, while Asia still has a lamp.',
      explanation:
        'The second US customer is refused, although the shop as a whole could have served them. So escrow does not escape the trade-off. It only chooses a cheaper mistake than selling a lamp that does not exist.',
      cards: { n1: { button: 'Buy lamp' } },
    },
    chat: {
      caption:
        'Problem 3: a chat. A partition cuts Asia off. Which design accepts every message, and loses none to the partition?',
      options: { queue: 'Queue and resend', majority: 'Ask a majority', latest: 'Keep the later chat' },
      checks: {
        served: served('Send in Asia'),
        kept: { label: 'Confirmed messages', yes: 'Kept', no: 'One lost' },
      },
      explanation:
        'Two people write into the same chat, one on each side. In the first design, each node accepts a message, and keeps resending it until the others have it. In the second, each message needs a majority. In the third, each node accepts messages, and when the partition ends, the chat that was changed later replaces the other.',
      say: 'Remind the class to think about what happens after the heal too.',
      cards: { n1: { button: 'Send “Call me”' }, n3: { button: 'Send “Landed!”' } },
    },
    'chat-results': {
      caption: 'Queue and resend. A chat should be AP, with a merge that keeps every message.',
      explanation:
        'With a majority, Asia cannot send. The other two designs are both AP, but keeping only the later chat throws away a message that was already confirmed. Choosing AP is only half of a design: you must also say how the two sides are merged.',
    },
    'chat-cost': {
      caption: 'This is the price of a queue.',
      outcome: 'Both messages are accepted, but neither has reached the other person yet.',
      explanation:
        'Each message waits at its sender’s node until the partition ends. That is why some messaging apps show one tick for “sent” and two for “delivered”.',
      cards: { n1: { button: 'Send “Call me”' }, n3: { button: 'Send “Landed!”' } },
    },
    bank: {
      given: 'A CP request asks a majority, and an AP request uses the nearest copy.',
      caption:
        'Problem 4: a bank. A partition cuts Asia off. Which design always shows a balance, and never allows an overdraft?',
      options: { majority: 'All CP', local: 'All AP', mixed: 'CP payments, AP balance' },
      checks: {
        served: served('Balance in Asia'),
        money: { label: 'Alice’s €100', yes: '€80 spent', no: '€160 spent' },
      },
      explanation:
        'Alice has €100. She looks at her balance in Asia, and a payment of €80 is attempted on each side. The bank can use CP or AP for everything, or choose separately for payments and for showing the balance.',
      cards: { n1: { button: 'Pay 80' }, n3: { button: 'Pay 80' } },
    },
    'bank-results': {
      caption: 'Payments ask a majority. The balance on the screen comes from the nearest copy.',
      explanation:
        'If everything is CP, Asia cannot even read the balance. Its payment goes unanswered, but has no effect, because it times out before writing anything. If everything is AP, each side sees €100 and pays €80. When the partition ends, or heals, this bank keeps only the later balance: €20, although it has paid out €160. The mixed design cannot take Asia’s payment, but still shows a balance there.',
      say: 'Both kinds of request use the same database here: etcd lets each read choose.',
    },
    'bank-cost': {
      caption: 'This is the price of showing the nearest copy.',
      outcome: 'Asia shows €100, although only €20 is left.',
      explanation:
        'The node with the crown is the leader, which handles payments. The US and Europe are a majority, so the payment in the US went through. Asia has not heard of it. The old number is harmless only while no decision rests on it, so a payment must check and debit in one step, with a majority.',
      cards: { n1: { button: 'Pay 80' }, n3: { button: 'Show balance' } },
    },
    feed: {
      caption: 'Problem 5: a social feed. Every post goes through one node, the primary.',
      outcome: 'The primary copies each post to the other regions.',
      explanation:
        'The primary, with the crown, is in the US, and is the only node that accepts writes, so Europe passes its post there. The arrows marked “commit” then carry the post to the other regions. The other nodes are replicas: they keep a copy, and follow the primary. The app normally reads from the primary too. If that fails, it falls back to the replica in its own region.',
      cards: { n2: { button: 'Post “Hello”', prompt: 'Start the feed from Europe.' } },
    },
    question: {
      given: 'Replicas only copy the primary. The app uses any node that can serve its request.',
      explanation:
        'The designer says: “With a replica to fall back on, we always respond, so we are AP.” Test that claim. For a read and for a post in Asia, ask which node must answer, and whether Asia can reach it.',
    },
    primary: {
      caption:
        'The US posts some news, and Europe says yes to storing it. Asia asks the primary for the feed.',
      outcome: 'Asia’s read cannot cross the partition, and goes unanswered.',
      explanation:
        'The app waits for five seconds, and then gives up. This is called a timeout. Without a fallback, the user would now see an error page.',
      cards: {
        n1: { button: 'Post “News”', prompt: 'You can still reach the primary.' },
        n3: { button: 'Read from primary', prompt: 'Load the feed.' },
      },
    },
    replica: {
      caption: 'The app falls back to Asia’s replica.',
      outcome: 'It gets a feed, but without the news.',
      explanation:
        'The app can reach the replica in its own region, so it gets an answer at once. The replica’s copy is stale, and the app cannot know what is missing.',
      cards: { n3: { button: 'Read from replica', prompt: 'Try the copy in your own region.' } },
    },
    post: {
      caption: 'Asia tries to post a photo.',
      outcome:
        'The post cannot reach the primary. Asia hears nothing, so it cannot tell if the post was stored.',
      explanation:
        'A replica only follows its primary, so there is no fallback for a post, and the request times out. An unanswered read changes nothing. But an unanswered post might have arrived, with only its answer lost, so the app cannot say whether it was stored.',
      cards: { n3: { button: 'Post “Photo”', prompt: 'Share your photo.' } },
    },
    result: {
      reason: 'Asia’s replica answers the read, without the news. Only the primary can accept a post.',
    },
    'local-posts': {
      caption: 'Each region stores its own posts, and sends them on later.',
      outcome: 'Both regions can post. Their feeds differ until the partition ends.',
      explanation:
        'More replicas or a larger cache would only serve more reads. To accept a write while it is cut off, a region must be allowed to confirm the write alone. Now the feed is AP. Posts are easy to merge later, because each is a new item.',
      cards: { n1: { button: 'Post “News”' }, n3: { button: 'Post “Photo”' } },
    },
    apply: {
      explanation:
        'The company now wants people in Asia to be able to post while they are cut off. A cache is one more copy that is kept only for reading. Think about what each change would do for a write.',
    },
    summary: {
      takeaway:
        'For each request, ask which nodes must answer it, and which mistake you can afford. Every design has a price in a partition.',
      explanation:
        'The cache showed an old page, the shop refused a customer, the chat delivered late, the bank showed an old balance, and the feed could only be read. None of the designs avoided the partition’s cost. Each moved it to where the business could bear it.',
    },
  },
  apply: {
    question: 'So far, every post had to reach one primary. Which change lets Asia post during a partition?',
    choices: ['More replicas', 'A larger cache', 'Store posts locally'],
    explains:
      'Replicas and caches only serve reads. To accept a write while it is cut off, a region must be allowed to confirm it alone.',
  },
};
