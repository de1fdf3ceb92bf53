import type { LessonWords } from '../../teaching/lesson.ts';

export const oneShopTwoStores: LessonWords = {
  title: 'Designing a shop',
  question: 'Both sides add items, and order the last lamp. What succeeds in a partition?',
  choices: ['Everything', 'Only B’s requests', 'Only the carts', 'Carts, and B’s order'],
  headline: 'Only A’s order fails: A cannot check the stock.',
  term: {
    name: 'Per-operation consistency',
    definition: 'Each operation stays available (AP) or consistent (CP).',
  },
  labels: {
    riak: 'mergeable',
    etcd: 'by majority',
    'cart/basket': 'cart',
    'stock/lamp': 'lamps',
    'stock/chair': 'tickets',
    'cart/reviews': 'reviews',
    'cart/wishes': 'wish list',
  },
  runs: {
    main: 'Merged carts, majority for stock',
    strict: 'Majority for everything (CP)',
    loose: 'Merge everything (AP)',
  },
  decides:
    'The four requests during the partition. Both additions succeeded, and only the purchase in group B did.',
  explains:
    'Two versions of a cart can be merged later, so the cart store accepts changes on both sides. A lamp can be sold only once, so this shop asks a majority first, which only B has. A system does not have to be all CP or all AP: use each where its failure does the least harm.',
  hint: 'Write two prices on the board: 5 for a customer who is turned away, and 30 for a lamp that is sold twice. Have the class work out what the partition costs in each of the three designs. Then change the prices.',
  interview: 'Should an online shop use a CP or an AP database?',
  answer:
    'Go through its parts and ask what a mistake costs in each. Carts can diverge and be merged, but the last item can be sold only once.',
  slides: {
    lobby: {
      say: 'Real applications keep more than one kind of data. This shop uses two databases on the same three machines.',
    },
    stores: {
      caption: 'In this shop, any one node can change the cart.',
      outcome: 'A sale needs a majority.',
      say: 'You know both designs. The stock is in etcd, from “Leaders and network partitions”. The cart is the CRDT from “Merging by hand”, in Riak, which hides its tags.',
      cards: {
        n2: { button: 'Buy 9 lamps', prompt: 'You are furnishing a hotel.' },
        n1: { button: 'Add mug', prompt: 'Start the shopping cart.' },
      },
    },
    question: {
      say: 'There are four requests, and A orders before B does. For each one, ask which store it goes to, and how many nodes that store needs.',
    },
    carts: {
      caption: 'In a partition, both sides add to the cart.',
      outcome: 'Both succeed. For now, the copies differ.',
      say: 'Even a node that is alone serves its customer. That is the theorem’s availability, and the price is that each side sees a stale cart.',
      cards: {
        n1: { button: 'Add rug', prompt: 'You are shopping on side A.' },
        n3: { button: 'Add chair', prompt: 'You are shopping on side B.' },
      },
    },
    orders: {
      caption: 'Both sides order the last lamp.',
      outcome: 'B sells it. A times out while checking the stock, before any sale.',
      say: 'An order first reads the stock, and then writes it if it is unchanged. A’s read fails, so no write is ever sent, and the order has certainly failed. Had the write timed out, its outcome would be unknown.',
      faq: [
        {
          question: 'Isn’t it unfair that the first customer loses?',
          answer: 'Yes, but A cannot know whether B has sold the lamp already.',
        },
      ],
      cards: {
        n1: { button: 'Buy lamp', prompt: 'There is only one left.' },
        n3: { button: 'Buy lamp', prompt: 'There is only one left.' },
      },
    },
    heal: {
      caption: 'The partition heals.',
      outcome: 'The carts merge: every copy has both the rug and the chair.',
      say: 'Nothing is left to repair. The partition cost one order, and a cart that was incomplete for a while.',
    },
    result: {
      say: 'AP means available in a partition, and CP consistent in a partition. Two databases are more work than one: ask which the class would keep, before you show the table.',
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
        sale: { label: 'Order in A', yes: 'Works', no: 'Fails' },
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
    summary: { takeaway: 'Choose AP where conflicts cost less overall than refusals, and CP elsewhere.' },
  },
  apply: {
    question:
      'A theatre’s site accepts changes on both sides of a partition. Which cannot safely be merged afterwards?',
    choices: ['Reviews', 'Ticket sales', 'Wish lists', 'All three'],
    explains:
      'A ticket can be sold only once. Reviews and wish lists from both sides of a partition can simply be merged.',
  },
};
