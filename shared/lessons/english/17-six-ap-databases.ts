import type { LessonWords } from '../../teaching/lesson.ts';

export const sixApDatabases: LessonWords = {
  title: 'Conflicts in AP databases',
  question:
    'During a partition, region A writes blue, then region B writes green. What does A read before the heal, and after it?',
  choices: ['Green, then green', 'Blue, then green', 'Blue, then blue', 'An error, then green'],
  headline: 'A reads its own blue, until green replaces it.',
  term: {
    name: 'Conflict resolution',
    definition: 'The rule that decides what remains when two sides have written to the same item.',
  },
  labels: { A: 'Region A', B: 'Region B' },
  runs: {
    main: 'DynamoDB global table',
    cassandra: 'Cassandra',
    riak: 'Riak',
    siblings: 'Riak with siblings',
    couchdb: 'CouchDB',
    dynamo: 'Dynamo (2007)',
  },
  decides:
    'The read in region A during the partition, which returned blue, and the reads after it, which returned green.',
  explains:
    'Each region answered from its own copy, so A returned blue although green was newer: a stale read. After the heal, DynamoDB kept the later write and dropped blue without telling anyone. All these databases are called AP, but that does not say what happens to conflicting writes.',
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
      caption: 'A DynamoDB global table: each region answers by itself, and replicates later.',
      outcome: 'Both regions have red.',
      say: 'This is the default mode. No request waits for the other region.',
      cards: { n4: { button: 'Write red', prompt: 'Give the item a first value.' } },
    },
    rule: {
      caption:
        'When two regions have changed the same item, the later timestamp wins. This rule is called last write wins.',
      say: 'You know this rule as last write wins. All clocks are correct today.',
    },
    question: { say: 'There are two reads to predict. For each, ask what region A can know at that moment.' },
    partition: {
      caption: 'A network partition separates the two regions.',
      say: 'Each region is complete in itself, so customers notice nothing.',
    },
    writes: {
      caption: 'A writes blue. Three seconds later, B writes green.',
      outcome: 'Both writes are confirmed.',
      say: 'The table is fully available. It now has two different ideas of the colour.',
      cards: {
        n1: { button: 'Write blue', prompt: 'You are a customer in region A.' },
        n5: { button: 'Write green', prompt: 'You are a customer in region B.' },
      },
    },
    read: {
      caption: 'A reads.',
      outcome: 'It gets blue, although green is newer: a stale read.',
      say: 'This is the price of answering. With a single copy of the data, nobody could read blue after green had been confirmed.',
      faq: [
        {
          question: 'Would a strongly consistent read help?',
          answer:
            'Not in this mode, where it is consistent only within one region. DynamoDB also has strongly consistent global tables: they use three regions, and one that is cut off stops.',
        },
      ],
      cards: { n2: { button: 'Read', prompt: 'What is the colour in region A?' } },
    },
    heal: {
      caption: 'The partition heals.',
      outcome: 'Green’s later timestamp wins. Nobody is told that blue was dropped.',
      say: 'Neither writer knew of the other. The timestamp has made the decision for them.',
      cards: {
        n3: { button: 'Read', prompt: 'The regions are connected again.' },
        n6: { button: 'Read', prompt: 'The regions are connected again.' },
      },
    },
    result: {
      say: 'Dropping a write is one possible rule. Ask what else a database could do with blue and green.',
    },
    siblings: {
      caption: 'The same writes in Dynamo, Amazon’s earlier design.',
      outcome: 'It keeps both values, and the reader must choose.',
      say: 'Dynamo uses vector clocks to see that neither write knew of the other. Despite the name, DynamoDB does not.',
    },
    compare: {
      caption: 'Six AP configurations accept both writes.',
      outcome: 'Only some of them keep both.',
      say: 'The label AP tells you that writes are accepted. You have to look up the conflict resolution separately.',
      faq: [
        {
          question: 'Why doesn’t every database keep both?',
          answer:
            'Then every reader has to be able to merge values. Last write wins is much simpler, and is fine for data that is written only once.',
        },
      ],
      checks: {
        accepted: { label: 'During the partition', yes: 'Accepts both', no: 'Refuses one' },
        kept: { label: 'Afterwards', yes: 'Keeps both', no: 'Drops blue' },
      },
    },
  },
  apply: {
    question: 'Which data is safe in a last-write-wins table that two regions write to?',
    choices: ['An account balance', 'A shared shopping list', 'Log entries, each with a unique key'],
    explains:
      'Last write wins drops data only when two writes hit the same key. Entries with unique keys never conflict.',
  },
};
