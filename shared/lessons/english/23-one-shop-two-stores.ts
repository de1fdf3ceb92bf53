import { keysOf } from '#shared/base/table.ts';
import type { LessonWords } from '#shared/teaching/lesson.ts';
import type { SlideWords } from '#shared/teaching/slide-spec.ts';
import { paragraphs } from '../paragraphs.ts';
import { RETRY_AFTER_TIMEOUT } from './common-questions.ts';
import { CUSTOMER_IS_NO_CLIENT } from './term-marks.ts';
import { CITING_NOTES } from './citing-notes.ts';

const FEATURE_NAMES: Readonly<Record<string, string>> = {
  catalogue: 'Catalogue',
  stock: 'Stock',
  cart: 'Cart',
  payment: 'Payment',
  reviews: 'Reviews',
  recommendations: 'Recommendations',
};

type FeatureWords = {
  /** The buttons of the customers on sides A and B. */
  readonly requests: readonly [string, string];
  readonly risk: { readonly label: string; readonly yes: string; readonly no: string };
  readonly vote: SlideWords;
  readonly results: SlideWords;
  readonly cost: SlideWords;
};

function feature(id: string, words: FeatureWords): Record<string, SlideWords> {
  const cards = { n1: { button: words.requests[0] }, n2: { button: words.requests[1] } };
  const termMarks = CUSTOMER_IS_NO_CLIENT;
  return {
    [id]: {
      ...words.vote,
      termMarks,
      cards,
      options: { cp: 'CP: ask a majority', ap: 'AP: answer alone' },
      checks: { served: { label: 'Customer in A', yes: 'Served', no: 'Not served' }, correct: words.risk },
    },
    [`${id}-results`]: { ...words.results, termMarks },
    [`${id}-cost`]: { ...words.cost, termMarks, cards },
  };
}

export const oneShopTwoStores: LessonWords = {
  title: 'Designing a shop',
  question:
    'During a partition, Ada adds a rug to her cart in group A. Then she checks out in group B. What does she buy?',
  choices: ['Nothing: not served', 'Lamp and rug', 'Only the lamp'],
  headline: 'She buys only the lamp.',
  term: {
    name: 'Per-operation consistency',
    definition:
      'Each kind of request can be made CP or AP. A checkout that needs both kinds can get errors, and can also use stale data.',
  },
  labels: {
    riak: 'AP',
    etcd: 'CP',
    'n1/client': 'Ada',
    'n2/client': 'Ben',
    card: 'gift card',
    'cart/basket': 'cart',
    'stock/lamp': 'lamps',
    'stock/chair': 'tickets',
    'cart/reviews': 'reviews',
    'cart/wishes': 'wish list',
  },
  runs: {
    main: 'AP cart, CP stock',
    strict: 'All CP',
    loose: 'All AP',
    ...Object.fromEntries(
      keysOf(FEATURE_NAMES).flatMap((id) => [
        [`${id}-cp`, `${FEATURE_NAMES[id] ?? id} as CP`],
        [`${id}-ap`, `${FEATURE_NAMES[id] ?? id} as AP`],
      ]),
    ),
  },
  decides: 'The checkout on side B: its read of the cart missed the rug, and its sale succeeded.',
  explains:
    'The checkout read group B’s copy of the cart, which had no rug. A CP database protects its own data, but cannot make up for a stale read elsewhere. Showing the order once more before payment would let Ada notice.',
  hint: 'The six choices earn no marks: each has a cost, and the business decides which is lower. Ask a student from each camp for their reason. If time is short, take the last two by a show of hands.',
  interview: 'Should an online shop use a CP or an AP database?',
  answer:
    'Go through its parts and ask what a mistake costs in each. Carts can diverge and be merged, but the last item can be sold only once.',
  slides: {
    lobby: {
      termMarks: CUSTOMER_IS_NO_CLIENT,
      explanation: paragraphs(
        'An online shop keeps copies of its data on three nodes. When a partition cuts one node off, that node can refuse its customers, which is CP. Or it can serve them from a copy that may be out of date, which is AP.',
        'A real shop makes that choice separately for each feature. You will make it for six features, and then see what happens when a checkout combines two of them.',
      ),
      say: CITING_NOTES.closingVotes.text,
    },
    ...feature('catalogue', {
      requests: ['View price', 'Raise to €25'],
      risk: { label: 'Price shown', yes: 'Never stale', no: 'Stale' },
      vote: {
        caption: 'Feature 1 of 6: should the catalogue be CP or AP?',
        given: 'A price changes in group B during a partition. A customer in group A looks at it.',
        explanation:
          'With CP, n1 has no majority, so it can only return errors. With AP, it answers from its own copy, even if that copy is old. Ask what each of those costs. These six choices are not graded.',
        say: 'Each student’s own choice is played.',
      },
      results: {
        caption:
          'AP is the usual choice for a catalogue. An old price usually costs less than an error page.',
        explanation:
          'With CP, the customer in group A cannot see the catalogue at all, and buys elsewhere. With AP, the customer is served, but may see a stale price.',
        say: 'Each phone shows what its student’s choice cost in the run.',
      },
      cost: {
        caption: 'This is what AP costs the catalogue.',
        outcome: 'Group A still shows €20 after the price has risen to €25.',
        explanation:
          'Each bar is a request. The new price cannot cross the partition, so n1 cannot tell that its answer is stale. The shop can honour the old price, or check it again at the checkout.',
      },
    }),
    ...feature('stock', {
      requests: ['Buy lamp', 'Buy lamp'],
      risk: { label: 'Last lamp', yes: 'Sold once', no: 'Sold twice' },
      vote: {
        caption: 'Feature 2 of 6: should the stock be CP or AP?',
        given: 'One lamp is left, and customers on both sides order it.',
        explanation:
          'An order may succeed only if nobody else was first. Think about what each side would do with its own copy of the stock, and what the shop could do about it afterwards.',
        say: CITING_NOTES.orderIsClaim.text,
      },
      results: {
        caption:
          'Stock that cannot be replaced should be CP. Nothing can conjure up a second lamp afterwards.',
        explanation:
          'With AP, each side finds one lamp in its own copy, and sells it. The shop must then cancel an order that it has confirmed. With CP, the lamp is sold only once, but the customer in group A gets an error.',
        say: 'Ask a student who chose AP what they would tell the second buyer. A shop that can restock tomorrow may well prefer that apology.',
      },
      cost: {
        caption: 'This is what CP costs the stock.',
        outcome: 'The customer in group A came first, but only group B can sell.',
        explanation:
          'n1 has no majority, so its customer keeps waiting until the app’s timeout, after ten seconds.',
        say: 'The order writes the new count only if the stock is unchanged, which is called compare-and-set. Ask what the waiting customer knows: from the outside, the lamp might be theirs, or not.',
        faq: [
          {
            question: 'Is a CP database enough to sell the lamp only once?',
            answer:
              'No. Two customers could both read that one lamp is left, and both buy. So an order must write the new count only if the stock is still unchanged.',
            forStudents: true,
          },
        ],
      },
    }),
    ...feature('cart', {
      requests: ['Add rug', 'Add chair'],
      risk: { label: 'After the heal', yes: 'One cart', no: 'Two carts to merge' },
      vote: {
        caption: 'Feature 3 of 6: should the cart be CP or AP?',
        given: 'One customer adds an item on each side.',
        explanation:
          'Think of a customer with a phone and a laptop, which reach different nodes. If both sides accept a change, the shop must merge the two carts after the heal.',
      },
      results: {
        caption: 'AP is the usual choice for a cart. Two carts can be merged, although that needs a rule.',
        explanation:
          'Adding an item takes nothing away from another customer, so the shop can keep both items. Finding a good merge rule is real work, as the lesson “Merging by hand” shows. Amazon accepted that work so that adding to a cart would not fail.',
      },
      cost: {
        caption: 'This is what CP would cost the cart.',
        outcome: 'The customer in group A cannot even add a rug.',
        explanation:
          'n1 has no majority, so it cannot even read the cart that it should add to. This customer wanted to spend money, and nothing scarce was at stake. Here the error is worse than the conflict that it prevents.',
      },
    }),
    ...feature('payment', {
      requests: ['Spend all €100', 'Spend all €100'],
      risk: { label: 'Gift card', yes: 'Spent once', no: 'Spent twice' },
      vote: {
        caption: 'Feature 4 of 6: should payment be CP or AP?',
        given: 'Both sides charge the same €100 gift card.',
        explanation:
          'A payment first checks that the card has enough money. Think about what each side’s copy would say, and whether somebody might try this on purpose.',
      },
      results: {
        caption:
          'CP is the usual choice for payment. But after a timeout, the customer cannot know whether they have paid.',
        explanation:
          'With AP, both sides accept the same card, and the shop loses money. With CP, the card is spent only once, but the payment in group A times out. To the customer, that looks the same as a payment whose reply was lost.',
        faq: [RETRY_AFTER_TIMEOUT],
      },
      cost: {
        caption: 'This is what AP would cost payment.',
        outcome: 'Both payments succeed: the shop gives €200 of goods for a €100 card.',
        explanation:
          'Each side checked the balance in its own copy, and found €100. When the partition heals, the shop will discover the problem, but no merge can take either payment back. Businesses that accept this risk limit it to small amounts.',
      },
    }),
    ...feature('reviews', {
      requests: ['Read', 'Post review'],
      risk: { label: 'Reviews shown', yes: 'Never stale', no: 'One missing' },
      vote: {
        caption: 'Feature 5 of 6: should reviews be CP or AP?',
        given: 'A review is posted in group B while somebody reads the reviews in group A.',
        explanation:
          'Ask the same two questions. What does the reader lose if the reviews do not load? And would the reader ever notice that the newest one is missing?',
      },
      results: {
        caption: 'AP is the usual choice for reviews. A review that appears late harms nobody.',
        explanation:
          'With CP, the reader in group A sees no reviews at all. With AP, only the newest one is missing. Each review is a new item, so the two lists can later be merged without a conflict.',
      },
      cost: {
        caption: 'This is what AP costs the reviews.',
        outcome: 'Group A misses the new review until the partition heals.',
        explanation:
          'The review is not lost. It is stored in group B, and will be sent to n1 when the link works again.',
      },
    }),
    ...feature('recommendations', {
      requests: ['Get suggestion', 'Suggest desk'],
      risk: { label: 'Suggestion', yes: 'Never stale', no: 'Stale' },
      vote: {
        caption: 'Feature 6 of 6: should recommendations be CP or AP?',
        given: 'The suggested product changes in group B while a page loads in group A.',
        explanation:
          'A recommendation is a guess at what a customer might like. Ask yourself whether an out-of-date guess is a wrong answer at all.',
      },
      results: {
        caption:
          'AP is the usual choice for recommendations. Yesterday’s suggestion is nearly as good as today’s.',
        explanation:
          'So the usual design has four AP features and two CP features. The two CP features, stock and payment, both hand out something that exists only once. Your design may differ, if you weigh the costs differently.',
        say: 'Ask whose design differs, and why.',
      },
      cost: {
        caption: 'This is what CP would cost the recommendations.',
        outcome: 'Group A’s read goes unanswered, so no rug is suggested.',
        explanation:
          'n1 cannot reach a majority, so it will not show its old suggestion. If the page waits for this read, its least important part has stopped the whole page from loading.',
      },
    }),
    stores: {
      termMarks: CUSTOMER_IS_NO_CLIENT,
      caption: 'A checkout needs both the cart and the stock. The stock is CP.',
      outcome: 'A sale waits for a majority: two of the three nodes.',
      explanation:
        'This shop runs two databases on the same three nodes: a CP one for the stock, and an AP one for the carts. The network works, and a customer buys nine of the ten lamps. The crown marks the CP database’s leader, which handles every sale.',
      say: CITING_NOTES.stockInEtcd.text,
      cards: { n2: { button: 'Buy 9 lamps', prompt: 'You are furnishing a hotel.' } },
    },
    basket: {
      caption: 'The cart is AP. A customer, Ada, adds the last lamp to her cart.',
      outcome: 'One node is enough to confirm the change.',
      explanation:
        'The other two nodes get the change a moment later, because the network still works. Putting the lamp in a cart does not buy it yet.',
      say: 'The cart is in Riak, which merges it after a partition.',
      cards: { n1: { button: 'Add lamp', prompt: 'You are Ada. Start your cart.' } },
    },
    question: {
      given:
        'The cart is AP. The stock’s database is CP, and can elect a new leader. The checkout buys what it reads in the cart.',
      explanation:
        'Ada’s phone reaches n1, and her laptop reaches n3. The checkout reads her cart, and then takes those items from the stock. For each step, ask what its database can do on that side.',
    },
    carts: {
      termMarks: CUSTOMER_IS_NO_CLIENT,
      caption: 'During a partition, Ada adds a rug in group A.',
      outcome: 'The change is confirmed, although only n1 has it.',
      explanation:
        'Even a node that is alone serves its customer. That is why the shop made the cart AP. But the rug cannot reach the copies in group B.',
      cards: { n1: { button: 'Add rug', prompt: 'You are Ada, on your phone.' } },
    },
    checkout: {
      caption: 'Ada checks out in group B, so the checkout reads her cart there.',
      outcome: 'It finds only the lamp.',
      explanation:
        'This read is stale. Group B has a majority, but that does not help: the rug was confirmed without one, so no node in group B has it.',
      cards: {
        n3: { button: 'Checkout reads cart', prompt: 'You are Ada, on your laptop. Begin the checkout.' },
      },
    },
    orders: {
      caption: 'The checkout buys what it found in the cart.',
      outcome: 'Group B has a majority, so the lamp is sold.',
      explanation:
        'Group B has chosen n2 as its new leader. The CP database does its job, and this lamp cannot be sold again. It has no way of knowing that the order is incomplete.',
      cards: { n3: { button: 'Checkout buys only lamp', prompt: 'Confirm the order.' } },
    },
    heal: {
      caption: 'The partition heals, and the carts merge.',
      outcome: 'The rug reaches group B, too late for the order.',
      explanation:
        'The picture shows the messages between n1 and n3. No data was lost, and each database kept its own promise. Ada still has no rug.',
    },
    result: {
      reason: 'The sale was CP, but it relied on a stale read of the AP cart.',
      say: 'The checkout as a whole is neither CP nor AP: it can use a stale cart, and in group A it would fail.',
    },
    compare: {
      caption: 'Every design gives something up.',
      outcome:
        'The mixed design keeps the cart working, and sells the lamp only once. But the cart can be stale, and group A cannot buy.',
      explanation:
        'If everything is CP, nobody in group A can add to a cart or buy. If everything is AP, the last lamp can be sold twice. The mixed design has one cost of each kind, and the shop has chosen where to pay each.',
      faq: [
        {
          question: 'Don’t real shops sometimes oversell on purpose?',
          answer:
            'Yes. If an apology and a voucher cost less than lost sales, AP is the better choice for stock too.',
          forStudents: true,
        },
      ],
      checks: {
        carts: { label: 'Cart in A', yes: 'Works', no: 'Not served' },
        orders: { label: 'Sale in A', yes: 'Works', no: 'Not served' },
        complete: { label: 'Cart at checkout', yes: 'Never stale', no: 'Stale' },
        stock: { label: 'Last lamp', yes: 'Sold once', no: 'Sold twice' },
      },
    },
    'sold-twice': {
      caption: 'Both sides sell the last ticket.',
      outcome: 'No merge can undo that.',
      explanation:
        'Reviews can simply be combined, and wish lists can be merged like carts. But two people cannot have the same seat, and both were told that it is theirs. So ticket sales are usually CP, like the shop’s stock.',
      faq: [
        {
          question: 'Is a majority the only way to avoid that?',
          answer:
            'No. Each node can be given its own share of the tickets beforehand, which is called escrow. A node that has sold its share must then refuse, although tickets are left elsewhere.',
          forStudents: true,
        },
      ],
      cards: { n1: { button: 'Buy a ticket' }, n2: { button: 'Buy a ticket' } },
    },
    apply: {
      explanation:
        'The picture shows the website’s reviews, its remaining tickets and a wish list. For each, imagine that both sides change it, and then try to merge the results.',
    },
    summary: {
      takeaway:
        'Choose CP or AP for each kind of request, by how costly and how frequent errors and wrong answers are. A checkout that uses both kinds can suffer both harms.',
      explanation:
        'CP usually suits what can be handed out only once, such as stock or seats, unless apologies cost less than the lost sales. AP suits data where a stale read does little harm and changes can be merged. Then check the places where one feature reads another’s data.',
      faq: [
        {
          question: 'Can an AP database keep a rule such as “no overdraft”?',
          answer:
            'Only for requests that cannot break it. Both sides may accept deposits. For a withdrawal, the nodes must check with each other, or divide the balance beforehand. Either way, a node that is cut off must sometimes refuse.',
          forStudents: true,
        },
      ],
    },
  },
  apply: {
    question:
      'A theatre’s website accepts changes on both sides of a partition. Which data cannot safely be merged afterwards?',
    choices: ['Reviews', 'Ticket sales', 'Wish lists', 'All three'],
    explains:
      'A ticket can be sold only once. Reviews and wish lists from both sides of a partition can be merged.',
  },
};
