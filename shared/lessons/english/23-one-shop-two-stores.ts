import type { LessonWords } from '../../teaching/lesson.ts';

export const oneShopTwoStores: LessonWords = {
  title: 'Designing a shop',
  question: 'Both sides fill a cart and order the last lamp. What succeeds?',
  choices: ['Everything', 'Only B’s requests', 'Only the carts', 'Carts, and B’s order'],
  headline: 'Both carts work, and only B sells the lamp.',
  term: {
    name: 'Per-operation consistency',
    definition: 'Choose availability (AP) or consistency (CP) separately for each operation.',
  },
  labels: {
    'cart/basket': 'cart',
    'cart/other': 'cart',
    'stock/lamp': 'lamps',
    'stock/chair': 'tickets',
    'cart/reviews': 'reviews',
    'cart/wishes': 'wish list',
  },
  runs: {
    main: 'AP carts, CP stock',
    strict: 'Everything CP',
    loose: 'Everything AP',
  },
  decides:
    'The four requests during the partition. Both additions succeeded, and only the purchase in group B did.',
  explains:
    'Two versions of a cart can be merged later, so the cart store accepts changes on both sides. A lamp can be sold only once, so the stock needs a majority, which only B has. A system does not have to be all CP or all AP: use each where its failure does the least harm.',
  hint: 'Write two prices on the board: 5 for a customer who is turned away, and 30 for a lamp that is sold twice. Have the class work out what the partition costs in each of the three designs. Then change the prices.',
  interview: 'Should an online shop use a CP or an AP database?',
  answer:
    'Go through its parts and ask what a mistake costs in each. Carts can diverge and be merged, but the last item can be sold only once.',
  slides: {
    lobby: {
      say: 'Real applications keep more than one kind of data. This shop uses two databases on the same five machines.',
    },
    stock: {
      caption: 'Stock stays consistent in partitions (CP): sales need 3 of 5.',
      outcome: 'One lamp is left.',
      say: 'This store is etcd. It would rather lose a sale than sell something twice.',
      cards: { n3: { button: 'Buy 9 lamps', prompt: 'You are furnishing a hotel.' } },
    },
    carts: {
      caption: 'The cart store favours availability in partitions (AP). Any two nodes can accept a change.',
      say: 'This store is Dynamo. If a cart’s usual nodes are unreachable, others stand in for them. A node that is completely alone still fails, so this falls short of the theorem’s availability.',
      cards: { n3: { button: 'Add a mug', prompt: 'Start a shopping cart.' } },
    },
    question: {
      given: 'A has 2 nodes, B has 3. Carts need 2, sales 3.',
      say: 'There are four requests. For each one, ask which store it goes to, and how many nodes that store needs.',
    },
    'add-in-a': {
      caption: 'During a partition, A puts a rug in another cart.',
      outcome: 'Two nodes are enough, so it succeeds.',
      say: 'Both databases suffer the same partition. The cart store needs no majority.',
      cards: { n1: { button: 'Add a rug', prompt: 'You are shopping on the small side.' } },
    },
    'add-in-b': {
      caption: 'In B, a chair is added to the same cart.',
      outcome: 'Other nodes stand in for n1 and n2, so it succeeds too.',
      say: 'A stand-in keeps its copy, called a hint, for the node that it could not reach. The two sides now have different carts, which can be merged later.',
      cards: { n4: { button: 'Add a chair', prompt: 'You are shopping on the large side.' } },
    },
    'buy-in-a': {
      caption: 'A customer in A orders the last lamp.',
      outcome: 'Two nodes are no majority, so it times out.',
      say: 'The order times out while it is still checking the stock, so nothing was sold. Had the write timed out, the sale would be in doubt. The customer keeps their cart, and can try again later.',
      faq: [
        {
          question: 'Isn’t it unfair that the first customer loses?',
          answer:
            'Yes, but A cannot know whether B has sold the lamp already. Not selling is the only way to be sure of not selling it twice.',
        },
      ],
      cards: { n2: { button: 'Buy lamp', prompt: 'There is only one left.' } },
    },
    'buy-in-b': {
      caption: 'A customer in B orders the same lamp.',
      outcome: 'Three nodes are a majority, so B sells it.',
      say: 'Only one side can have a majority, and its write succeeds only if the stock is unchanged. So the lamp can be sold only once.',
      cards: { n5: { button: 'Buy lamp', prompt: 'There is only one left.' } },
    },
    heal: {
      caption: 'After the heal, stand-ins hand off their copies. n3 reads.',
      outcome: 'Both versions survive, ready to be merged.',
      say: 'In a handoff, a stand-in delivers its copy. n3 keeps none, and asks the others; that is not drawn. This partition left one order unanswered, and for a while each side saw only half the cart.',
      cards: { n3: { button: 'Open the cart', prompt: 'Did both items survive?' } },
    },
    result: {
      say: 'Two databases are more work than one. Let us see what would happen with just one of them.',
    },
    'one-store': {
      caption: 'The shop can afford only one store. Which do you keep?',
      options: { consistent: 'The consistent one (CP)', available: 'The available one (AP)' },
      say: 'The same partition and the same customers will come. Ask a voter from each camp what they expect to lose.',
    },
    strict: {
      caption: 'Now everything needs a majority.',
      outcome: 'In A, even the cart must wait.',
      say: 'That request will time out. Nothing goes wrong with the data, but two fifths of the shop is closed.',
    },
    loose: {
      caption: 'Now any two nodes can accept a sale.',
      outcome: 'Both sides sell the same last lamp.',
      say: 'Everybody is happy until the warehouse has to send one lamp to two addresses.',
      faq: [
        {
          question: 'Don’t real shops sometimes oversell on purpose?',
          answer:
            'Yes. If an apology and a voucher cost less than lost sales, AP is the better choice for stock too. Airlines overbook for a similar reason.',
        },
      ],
    },
    compare: {
      caption: 'Every design gives something up.',
      outcome: 'The mix leaves one order unanswered, and carts need merging.',
      say: 'This does not beat the CAP theorem. Each store still gives something up, but where it hurts least.',
      checks: {
        carts: { label: 'Cart in A', yes: 'Works', no: 'Times out' },
        sale: { label: 'Order in A', yes: 'Succeeds', no: 'Times out' },
        stock: { label: 'Last lamp', yes: 'Sold once', no: 'Sold twice' },
      },
    },
    'per-operation': {
      caption: 'Two carts can be merged later. Two sales of one lamp cannot.',
      say: 'Decide by what a mistake would cost, compared with what a lost customer would cost.',
    },
    'sold-twice': {
      caption: 'In an AP store, both sides sell the last ticket.',
      outcome: 'No merge can undo that.',
      say: 'Two lists of reviews or wishes can be combined. Two people cannot have the same ticket.',
      cards: { n1: { button: 'Buy a ticket' }, n2: { button: 'Buy a ticket' } },
    },
    summary: { takeaway: 'Choose AP where conflicts cost less overall than refusals, and CP elsewhere.' },
  },
  apply: {
    question: 'A ticket site must never oversell. Which data needs a CP store?',
    choices: ['Tickets', 'Reviews', 'Wish lists', 'All three'],
    explains:
      'A ticket can be sold only once. Reviews and wish lists from both sides of a partition can simply be merged.',
  },
};
