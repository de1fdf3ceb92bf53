import type { LessonWords } from '../../teaching/lesson.ts';

export const sixApDatabases: LessonWords = {
  title: 'Conflicts in AP databases',
  question: 'In a partition, A writes blue, then B orange. What does A read before and after the heal?',
  choices: ['Orange, orange', 'Blue, orange', 'Blue, blue', 'Error, orange'],
  headline: 'n2 reads a stale blue, and orange after the heal.',
  term: {
    name: 'Conflict resolution',
    definition: 'The rule that decides what remains when two sides have written to the same item.',
  },
  labels: { A: 'Region A', B: 'Region B' },
  runs: {
    main: 'DynamoDB global table',
    cassandra: 'Cassandra, LOCAL_ONE',
    riak: 'Riak, siblings off',
    siblings: 'Riak, siblings on',
    couchdb: 'CouchDB',
    dynamo: 'Dynamo (2007)',
  },
  decides:
    'The read in region A during the partition, which returned blue, and the reads after it, which returned orange.',
  explains:
    'Each region answered from its own copy, so A returned blue although orange was newer: a stale read. After the heal, DynamoDB kept the later write, as a single copy would. All these databases are called AP, but that does not say what happens to conflicting writes.',
  hint: 'Students often confuse Dynamo, the 2007 design that keeps both values, with DynamoDB. CouchDB keeps both but returns only one unless the reader asks for conflicts. DynamoDB also offers strongly consistent global tables, which need a majority of three regions.',
  interview:
    'Two regions write the same item in a DynamoDB global table at about the same time. What happens?',
  answer:
    'By default the later write wins, and the other is dropped silently. With multi-region strong consistency, the writes are ordered, and a region without a majority cannot write.',
  slides: {
    lobby: {
      say: 'Several well-known databases keep accepting writes on both sides of a partition. We will compare what they do with them.',
    },
    regions: {
      caption: 'In a DynamoDB global table, each region confirms by itself.',
      outcome: 'The other region gets its copy afterwards.',
      say: 'This is the default mode. No request waits for the other region.',
      cards: { n6: { button: 'Write purple', prompt: 'Give the item a first value.' } },
    },
    rule: {
      caption: 'Region A writes grey. Every write carries a timestamp.',
      outcome: 'The later timestamp wins, in both regions.',
      say: 'You know this rule as last write wins. All clocks are correct today.',
      cards: {
        n2: { button: 'Write grey', prompt: 'Change the item from the other region.' },
        n3: { button: 'Read', prompt: 'What is the colour now?' },
      },
    },
    question: {
      given: 'Each region answers alone. The last write wins.',
      say: 'There are two reads to predict. For each, ask what region A can know at that moment.',
    },
    blue: {
      caption: 'A partition separates the regions. A writes blue.',
      outcome: 'It is confirmed, but its copy cannot reach B.',
      say: 'Each region is complete in itself, so customers notice nothing.',
      cards: { n1: { button: 'Write blue', prompt: 'You are a customer in region A.' } },
    },
    orange: {
      caption: 'Three seconds later, B writes orange.',
      outcome: 'It is confirmed too, with a later timestamp.',
      say: 'The table is fully available. It now has two different ideas of the colour.',
      cards: { n5: { button: 'Write orange', prompt: 'You are a customer in region B.' } },
    },
    read: {
      caption: 'Both regions read.',
      outcome: 'A gets blue, although orange is newer: a stale read.',
      say: 'This is the price of answering. With a single copy of the data, nobody could read blue after orange had been confirmed.',
      cards: {
        n2: { button: 'Read', prompt: 'What is the colour in region A?' },
        n4: { button: 'Read', prompt: 'What is the colour in region B?' },
      },
      faq: [
        {
          question: 'Would a strongly consistent read help?',
          answer:
            'Not in this mode, where it is consistent only within one region. DynamoDB also has strongly consistent global tables: they use three regions, and one that is cut off stops.',
        },
      ],
    },
    heal: {
      caption: 'The partition heals, and region A catches up.',
      outcome: 'Orange has the later timestamp, so it replaces blue.',
      say: 'A single copy would also end with orange, the later write. What the partition broke was A’s earlier read.',
      cards: { n2: { button: 'Read again', prompt: 'The regions are connected again.' } },
    },
    result: {
      say: 'The stale read is the violation. Keeping only orange is fine for a plain overwrite, but loses an update if each writer built on what it had read. Ask what else a database could do.',
    },
    siblings: {
      caption: 'The same writes in Dynamo, Amazon’s earlier design.',
      outcome: 'It keeps both as siblings, and the reader must choose.',
      say: 'Dynamo uses vector clocks to see that neither write knew of the other. Despite the name, DynamoDB does not.',
      cards: { n2: { button: 'Read' } },
    },
    resolution: {
      caption: 'CouchDB has a third rule: it keeps both, but a plain read returns one.',
      say: 'Every server picks the same winner. The other value stays stored, and a reader sees it only by asking for conflicts. All three databases were equally available. They differ in what happens afterwards.',
      cards: { n2: { button: 'Plain read, after healing' } },
    },
    compare: {
      caption: 'All six accept both writes.',
      outcome: 'What remains depends on product and settings.',
      say: 'Cassandra and Riak descend from Dynamo. Riak’s setting is allow_mult, whose default depends on the bucket type. The label AP says nothing about conflict resolution.',
      faq: [
        {
          question: 'Why doesn’t every database keep both?',
          answer:
            'Then every reader has to be able to merge values. Last write wins is much simpler, and is fine for data that is written only once.',
        },
      ],
      checks: {
        kept: { label: 'Stores', yes: 'Both values', no: 'Only orange' },
        shown: { label: 'A read returns', yes: 'Both values', no: 'One value' },
      },
    },
    apply: { given: 'For each item, the last write wins.' },
    'per-item': {
      caption: 'Each item is resolved on its own.',
      outcome: 'B’s later colour and A’s size both remain.',
      say: 'Only writes to the same item conflict. A single copy would end the same way: values that belong together need one item, or a transaction.',
    },
    summary: { takeaway: '“AP” says that both writes are accepted, not that both are kept.' },
  },
  apply: {
    question:
      'In a partition, A changed two items, colour and size. Later, B changed only the colour. What remains after the heal?',
    choices: ['Orange, small', 'Blue, large', 'Orange, large'],
    explains:
      'Conflicts are resolved item by item. Orange is the later colour, and nothing conflicts with large. A single copy would end the same way.',
  },
};
