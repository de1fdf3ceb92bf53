import { keysOf } from '../../base/table.ts';
import type { LessonWords } from '../../teaching/lesson.ts';
import type { SlideWords } from '../../teaching/slide-spec.ts';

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
  return {
    [id]: {
      ...words.vote,
      cards,
      options: { cp: 'CP: ask a majority', ap: 'AP: answer alone' },
      checks: { served: { label: 'Customer in A', yes: 'Served', no: 'Gets an error' }, correct: words.risk },
    },
    [`${id}-results`]: words.results,
    [`${id}-cost`]: { ...words.cost, cards },
  };
}

export const oneShopTwoStores: LessonWords = {
  title: 'Designing a shop',
  question: 'In a partition, Ada adds a rug in A, then checks out in B. What does she buy?',
  choices: ['Nothing: an error', 'Lamp and rug', 'Only the lamp'],
  headline: 'Only the lamp: the CP sale relied on an AP cart.',
  term: {
    name: 'Per-operation consistency',
    definition: 'Each operation can be made CP or AP. Many are neither.',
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
    'The cart is AP, so side A confirmed the rug without telling side B. Checkout read B’s copy, and correctly sold what it found there. A CP store protects its own data, and cannot make up for a stale read elsewhere.',
  hint: 'The six choices earn no marks: each has a cost, and the business decides which is lower. Ask a student from each camp for their reason. If time is short, take the last two by a show of hands.',
  interview: 'Should an online shop use a CP or an AP database?',
  answer:
    'Go through its parts and ask what a mistake costs in each. Carts can diverge and be merged, but the last item can be sold only once.',
  slides: {
    lobby: {
      say: 'In the live class you chose one system for concert seats and another for a drawing. A real application makes that choice for each feature. You will design a shop with six, and each meets the same partition: one server is cut off from the other two.',
    },
    ...feature('catalogue', {
      requests: ['View price', 'Raise to €25'],
      risk: { label: 'Price shown', yes: 'Never stale', no: 'Stale' },
      vote: {
        caption: 'Feature 1 of 6: should the catalogue be CP or AP?',
        given: 'A price changes during a partition.',
        say: 'CP asks a majority, which side A does not have. AP answers from the nearest copy. Ask two questions each time: what does an error cost, and what does a wrong answer cost? Your own choice is played.',
      },
      results: {
        caption: 'Most shops choose AP. An old price costs less than an error page.',
        say: 'Each phone shows what its student’s choice cost in the run. Neither row is free.',
      },
      cost: {
        caption: 'What AP costs the catalogue:',
        outcome: 'Side A still shows €20 after the price has risen.',
        say: 'The shop can honour the old price, or check it again at checkout.',
      },
    }),
    ...feature('stock', {
      requests: ['Buy lamp', 'Buy lamp'],
      risk: { label: 'Last lamp', yes: 'Sold once', no: 'Sold twice' },
      vote: {
        caption: 'Feature 2 of 6: should the stock be CP or AP?',
        given: 'Both sides order the last lamp.',
        say: 'An order is a claim, like a stroke in the live class: it may succeed only if nobody else was first.',
      },
      results: {
        caption: 'CP is the usual choice. No merge can produce a second lamp.',
        say: 'Ask a student who chose AP what they would tell the second buyer. A shop that can restock tomorrow may well prefer that apology.',
      },
      cost: {
        caption: 'What CP costs the stock:',
        outcome: 'A’s customer came first, but only B can sell.',
        say: 'An order first reads the stock. A’s read fails, so the order has certainly failed. A cannot know whether B has sold the lamp.',
      },
    }),
    ...feature('cart', {
      requests: ['Add rug', 'Add chair'],
      risk: { label: 'After the heal', yes: 'One cart', no: 'Two carts to merge' },
      vote: {
        caption: 'Feature 3 of 6: should the cart be CP or AP?',
        given: 'Both sides add an item.',
        say: 'Think of one customer with a phone and a laptop, which reach different servers.',
      },
      results: {
        caption: 'AP is the usual choice. Carts can be merged, but need a merge rule.',
        say: 'The rule is real work, as “Merging by hand” showed. Amazon accepted that work so that adding to a cart would not fail.',
      },
      cost: {
        caption: 'What CP would cost the cart:',
        outcome: 'Side A cannot even add a rug.',
        say: 'This customer wanted to spend money, and nothing scarce was at stake.',
      },
    }),
    ...feature('payment', {
      requests: ['Spend all €100', 'Spend all €100'],
      risk: { label: 'Gift card', yes: 'Spent once', no: 'Spent twice' },
      vote: {
        caption: 'Feature 4 of 6: should payment be CP or AP?',
        given: 'Both sides charge the same €100 gift card.',
        say: 'Who would try this on purpose, and how often?',
      },
      results: {
        caption: 'CP is the usual choice. A refused payment can be retried, but a double spend is a loss.',
        say: 'Some businesses do accept small payments offline. They set a limit, and budget for the losses.',
      },
      cost: {
        caption: 'What AP would cost payment:',
        outcome: 'Both payments succeed: €200 from a €100 card.',
        say: 'Each side checked the balance in its own copy. No merge can take either payment back.',
      },
    }),
    ...feature('reviews', {
      requests: ['Read', 'Post review'],
      risk: { label: 'Reviews shown', yes: 'Never stale', no: 'One missing' },
      vote: {
        caption: 'Feature 5 of 6: should reviews be CP or AP?',
        given: 'One is posted while somebody else reads.',
        say: 'Would the reader ever find out what was missing?',
      },
      results: {
        caption: 'AP is the usual choice. A late review harms nobody.',
        say: 'Each review is a new item, so the lists merge without a conflict.',
      },
      cost: {
        caption: 'What AP costs reviews:',
        outcome: 'Side A misses the new review until the partition heals.',
        say: 'The review is not lost. It waits on side B.',
      },
    }),
    ...feature('recommendations', {
      requests: ['Get suggestion', 'Suggest desk'],
      risk: { label: 'Suggestion', yes: 'Never stale', no: 'Stale' },
      vote: {
        caption: 'Feature 6 of 6: should recommendations be CP or AP?',
        given: 'The suggestion changes during a partition.',
        say: 'Is there such a thing as a wrong recommendation?',
      },
      results: {
        caption: 'AP is the usual choice. Yesterday’s suggestion is nearly as good.',
        say: 'That makes four AP features and two CP features in the usual design. Ask whose design differs, and why.',
      },
      cost: {
        caption: 'What CP would cost recommendations:',
        outcome: 'Side A waits, then fails, rather than suggest a rug.',
        say: 'If the page waits for this read, its least important part has taken all of it down.',
      },
    }),
    stores: {
      caption: 'Now put two features together. The stock is CP.',
      outcome: 'A sale waits for a majority.',
      say: 'This shop runs two databases on the same three machines. The stock is in etcd, from “Leaders and network partitions”.',
      cards: { n2: { button: 'Buy 9 lamps', prompt: 'You are furnishing a hotel.' } },
    },
    basket: {
      caption: 'The cart is AP. Ada adds a lamp.',
      outcome: 'One node is enough to confirm it.',
      say: 'The cart is in Riak, which merges it after a partition. “Merging by hand” shows how.',
      cards: { n1: { button: 'Add lamp', prompt: 'You are Ada. Start your cart.' } },
    },
    question: {
      given: 'The cart is AP, the stock CP. Checkout buys what it reads.',
      say: 'Ada shops on her phone, which reaches side A, and pays on her laptop, which reaches side B. For each step, ask which store it uses.',
    },
    carts: {
      caption: 'In a partition, Ada adds a rug on side A.',
      outcome: 'It is confirmed, although only n1 has it.',
      say: 'Even a node that is alone serves its customer. That is what we chose AP for.',
      cards: { n1: { button: 'Add rug', prompt: 'You are Ada, on your phone.' } },
    },
    checkout: {
      caption: 'Ada checks out on side B. Checkout reads her cart there.',
      outcome: 'It finds only the lamp.',
      say: 'Side B has a majority, but that does not help: the rug was confirmed without one.',
      cards: {
        n3: { button: 'Checkout reads cart', prompt: 'You are Ada, on your laptop. Begin the checkout.' },
      },
    },
    orders: {
      caption: 'Checkout buys what it found in the cart.',
      outcome: 'B has a majority, so the lamp is sold.',
      say: 'The stock did its job: this lamp cannot be sold again.',
      cards: { n3: { button: 'Checkout buys only lamp', prompt: 'Confirm the order.' } },
    },
    heal: {
      caption: 'The partition heals, and the carts merge.',
      outcome: 'The rug reaches side B, too late for the order.',
      say: 'No data was lost, and each store kept its own promise. Ada still has no rug.',
    },
    result: {
      say: 'Checkout as a whole is neither CP nor AP: it can use a stale cart, and on side A it would fail. That is why shops show you the order once more before you pay.',
    },
    compare: {
      caption: 'Every design gives something up.',
      outcome: 'The mix keeps carts working, and sells the lamp once.',
      say: 'This does not beat the CAP theorem. Each store still gives something up, but where it hurts least.',
      faq: [
        {
          question: 'Don’t real shops sometimes oversell on purpose?',
          answer:
            'Yes. If an apology and a voucher cost less than lost sales, AP is the better choice for stock too.',
        },
      ],
      checks: {
        carts: { label: 'Cart in A', yes: 'Works', no: 'Fails' },
        complete: { label: 'Cart at checkout', yes: 'Never stale', no: 'Stale' },
        stock: { label: 'Last lamp', yes: 'Sold once', no: 'Sold twice' },
      },
    },
    'sold-twice': {
      caption: 'Both sides sell the last ticket.',
      outcome: 'No merge can undo that.',
      say: 'Two lists of reviews or wishes can be combined. Two people cannot have the same ticket.',
      faq: [
        {
          question: 'Is a majority the only way to avoid that?',
          answer:
            'No. Each node can be given its own share of the tickets beforehand, which is called escrow. A node that has sold its share must then refuse, although tickets are left elsewhere.',
        },
      ],
      cards: { n1: { button: 'Buy a ticket' }, n2: { button: 'Buy a ticket' } },
    },
    summary: {
      takeaway:
        'Choose CP or AP for each operation. Use AP where conflicts cost less overall than refusals, and CP elsewhere.',
      faq: [
        {
          question: 'Can an AP store keep a rule such as “no overdraft”?',
          answer:
            'Only for requests that cannot break it. Both sides may accept deposits. Withdrawals need coordination, because each side would pay out the same money.',
        },
      ],
    },
  },
  apply: {
    question:
      'A theatre’s site accepts changes on both sides of a partition. Which cannot safely be merged afterwards?',
    choices: ['Reviews', 'Ticket sales', 'Wish lists', 'All three'],
    explains:
      'A ticket can be sold only once. Reviews and wish lists from both sides of a partition can simply be merged.',
  },
};
