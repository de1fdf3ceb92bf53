import type { LessonWords } from '../../teaching/lesson.ts';

export const oneShopTwoStores: LessonWords = {
  title: 'Designing a shop',
  question:
    'Carts need any two nodes, sales need three. During a partition, both sides fill a cart and order the last lamp. What succeeds?',
  choices: [
    'Everything, on both sides',
    'Only the requests in B',
    'Both carts, but neither purchase',
    'Both carts, and B’s purchase',
  ],
  headline: 'Carts work everywhere, and the last lamp is sold once.',
  term: {
    name: 'Per-operation consistency',
    definition: 'Choose AP or CP separately for each kind of data, by what a mistake would cost.',
  },
  labels: { 'cart/basket': 'cart', 'stock/lamp': 'lamps' },
  runs: { main: 'AP carts, CP stock', strict: 'Everything CP', loose: 'Everything AP' },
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
      caption: 'Stock is in a consistent (CP) store: a sale needs three of five nodes.',
      outcome: 'One lamp is left.',
      say: 'This store is etcd. It would rather refuse a sale than sell something twice.',
      cards: { n3: { button: 'Buy 9 lamps', prompt: 'You are furnishing a hotel.' } },
    },
    carts: {
      caption:
        'Carts are in an available (AP) store: a change needs two nodes, and any node can stand in for an unreachable one.',
      say: 'This store is Dynamo. If a cart’s usual nodes are unreachable, others stand in for them.',
    },
    question: {
      say: 'There are four requests. For each one, ask which store it goes to, and how many nodes that store needs.',
    },
    partition: {
      caption: 'A network partition splits the shop. Only B has the majority that the stock’s leader needs.',
      say: 'Both databases suffer exactly the same partition.',
    },
    add: {
      caption: 'Customers on both sides add to the cart.',
      outcome: 'Both succeed: a cart needs only two nodes.',
      say: 'The two sides now have different carts. That can be sorted out later.',
      cards: {
        n1: { button: 'Add a rug', prompt: 'You are shopping on the small side.' },
        n4: { button: 'Add a chair', prompt: 'You are shopping on the large side.' },
      },
    },
    buy: {
      caption: 'Both sides try to buy the last lamp.',
      outcome: 'Only B has a majority, so only B sells it.',
      say: 'The customer in A came first and still gets an error. They keep their cart, and can try again later.',
      faq: [
        {
          question: 'Isn’t it unfair that the first customer loses?',
          answer:
            'Yes, but A cannot know whether B has sold the lamp already. Refusing is the only way to be sure of not selling it twice.',
        },
      ],
      cards: {
        n2: { button: 'Buy the lamp', prompt: 'There is only one left.' },
        n5: { button: 'Buy the lamp', prompt: 'There is only one left.' },
      },
    },
    heal: {
      caption: 'The partition heals.',
      outcome: 'Both carts survive, ready to be merged. Nothing was oversold.',
      say: 'The whole cost of this partition was one refused purchase.',
      cards: { n3: { button: 'Open the cart', prompt: 'Did both items survive?' } },
    },
    result: {
      say: 'Two databases are more work than one. Let us see what would happen with just one of them.',
    },
    strict: {
      caption: 'What if everything is in the CP store?',
      outcome: 'Customers in A cannot even fill a cart.',
      say: 'Nothing goes wrong with the data, but two fifths of the shop is closed.',
    },
    loose: {
      caption: 'What if everything is in the AP store?',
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
      caption: 'The small side of the partition, in three designs.',
      outcome: 'Choosing per kind of data avoids both failures.',
      say: 'This does not beat the CAP theorem. Each store still gives something up, but where it hurts least.',
      checks: {
        carts: { label: 'Carts', yes: 'Work', no: 'Fail in A' },
        stock: { label: 'Last lamp', yes: 'Sold once', no: 'Sold twice' },
      },
    },
  },
  apply: {
    question: 'A ticket site has seat bookings, reviews and wish lists. Which of them needs a CP store?',
    choices: ['Seat bookings', 'Reviews', 'Wish lists', 'All three'],
    explains:
      'A seat can be sold only once. Reviews and wish lists from both sides of a partition can simply be merged.',
  },
};
