import type { LessonWords } from '#shared/teaching/lesson.ts';
import { paragraphs } from '../paragraphs.ts';

export const sixApDatabases: LessonWords = {
  title: 'Conflicts in AP databases',
  question:
    'During a partition, region A writes blue, and then region B writes orange. What does a strongly consistent read in A return before the heal, and after it?',
  choices: ['Orange, then orange', 'Blue, then orange', 'Blue, then blue', 'Not served, then orange'],
  headline: 'Region A reads blue, and then orange.',
  term: {
    name: 'Conflict resolution',
    definition: 'The rule that decides what remains when two sides have written to the same item.',
  },
  labels: { A: 'Region A', B: 'Region B' },
  runs: {
    main: 'DynamoDB global table',
    cassandra: 'Cassandra',
    riak: 'Riak, siblings off',
    siblings: 'Riak, siblings on',
    couchdb: 'CouchDB',
    dynamo: 'Dynamo (2007)',
    voldemort: 'Voldemort, needing one copy',
    versions: 'Dynamo, three changes',
    deleted: 'CouchDB, three changes and a delete',
  },
  decides:
    'The read in region A during the partition, which returned blue, and the reads after it, which returned orange.',
  explains:
    'In this default mode, a strongly consistent read is up to date only with its own region, so A returned blue although orange was newer. After the heal, DynamoDB kept the later write, and dropped the other without telling anybody. Other databases handle a conflict differently.',
  hint: 'Students often confuse Dynamo, the 2007 design that keeps both values, with DynamoDB. CouchDB keeps both but returns only one unless the reader asks for conflicts. DynamoDB also offers strongly consistent global tables, which need a majority of three regions.',
  interview:
    'Two regions write the same item in a DynamoDB global table at about the same time. What happens?',
  answer:
    'By default the later write wins, and the other is dropped silently. With multi-region strong consistency, one of them can be refused with a ReplicatedWriteConflictException, and must be retried.',
  slides: {
    lobby: {
      explanation: paragraphs(
        'An AP database accepts writes on both sides of a partition, so two sides can write different values to the same item. In “Writing on both sides of a partition”, a textbook database resolved that conflict by keeping the later write.',
        'What do real products do? You will test Amazon’s DynamoDB, which also offers “strongly consistent” reads, and then work out what two other rules do, in its predecessor Dynamo and in CouchDB.',
      ),
    },
    regions: {
      caption: 'Amazon’s DynamoDB keeps a copy of this table in two regions, and both accept writes.',
      outcome: 'A region confirms a write by itself, and the other region gets a copy afterwards.',
      explanation: paragraphs(
        'A table that is copied to several regions is called a global table. This one has two regions of three nodes each, and stores one item: a colour. Each region is a small cluster, which confirms a write once two of its three nodes have it.',
        'n6 writes purple, by handing it to n5, which passes on region B’s writes. The arrows show how it spreads from there. One arrow crosses to region A, but the OK does not wait for it. Neither region is in charge of the other.',
      ),
      say: 'This is the default mode of a global table.',
      cards: { n6: { button: 'Write purple', prompt: 'Give the item a first value.' } },
    },
    rule: {
      caption: 'Region A writes grey. Every write carries a timestamp: the time at which it was made.',
      outcome: 'Grey’s timestamp is later, so grey replaces purple in both regions.',
      explanation:
        'Whenever a node has two values for the same item, it keeps the one with the later timestamp. This rule is called last write wins. All clocks are correct in this lesson.',
      cards: {
        n2: { button: 'Write grey', prompt: 'Change the colour from region A.' },
        n3: { button: 'Read', prompt: 'What is the colour now?' },
      },
    },
    question: {
      given:
        'This kind of read returns the latest write that its region knows of. Timestamps resolve conflicts.',
      explanation:
        'DynamoDB has two kinds of read. An ordinary read asks any node of its region, which may lag behind. A strongly consistent read sees every write that its region has confirmed or received. There are two such reads to predict, both after the two writes. For each, ask what region A can know at that moment.',
    },
    blue: {
      caption: 'A partition separates the regions. Region A writes blue.',
      outcome: 'The write is confirmed, but cannot reach region B.',
      explanation:
        'The zigzag is the partition. Each region still has all three of its own nodes, so its customers notice nothing.',
      cards: { n1: { button: 'Write blue', prompt: 'You are a customer in region A.' } },
    },
    orange: {
      caption: 'Three seconds later, region B writes orange.',
      outcome: 'This write is confirmed too, with a later timestamp.',
      explanation:
        'Every request has been served, but the database now holds two different colours for the same item. Neither region knows about the other’s write.',
      cards: { n5: { button: 'Write orange', prompt: 'You are a customer in region B.' } },
    },
    read: {
      caption: 'Both regions make a strongly consistent read.',
      outcome: 'Region A gets blue, although orange is newer: a stale read.',
      explanation:
        'Each region knows all of its own writes, but region A has not heard of orange, and does not ask. So in a global table’s default mode, “strongly consistent” holds only within one region. Across regions, this table is AP. DynamoDB also has a mode that is strongly consistent across regions.',
      cards: {
        n2: { button: 'Read', prompt: 'What is the colour in region A?' },
        n4: { button: 'Read', prompt: 'What is the colour in region B?' },
      },
      faq: [
        {
          question: 'What does the other mode cost?',
          answer:
            'Multi-Region strong consistency needs three regions, and a write waits for a second one. A region that is cut off refuses writes and strongly consistent reads, but still serves eventually consistent reads.',
          forStudents: true,
        },
      ],
    },
    heal: {
      caption: 'The partition heals, and region A catches up.',
      outcome: 'Orange has the later timestamp, so it replaces blue.',
      explanation:
        'The regions exchange their writes, and both apply the same rule, so both end with orange. Whoever wrote blue is not told. A single copy would also end with orange, because it was written later.',
      cards: { n2: { button: 'Read again', prompt: 'The regions are connected again.' } },
    },
    result: {
      reason: 'Region A hears of orange only after the heal. Then the later timestamp wins.',
      say: 'Ask what else a database could do with the two writes.',
    },
    versions: {
      caption:
        'In a partition in Dynamo, n1 changes grey to blue, and blue to green. Then n5 changes grey to orange. What does a read return after the heal?',
      given: 'Dynamo drops a value only if a later writer had seen it.',
      options: {
        latest: 'Only orange',
        two: 'Green and orange',
        three: 'Blue, green and orange',
        four: 'All four colours',
      },
      explanation:
        'Dynamo is an earlier database from Amazon, and despite its name it works differently from DynamoDB. Here it has one node in each region. It ignores timestamps, and records instead which earlier writes each writer knew of. For each colour, ask whether any later writer knew of it.',
      say: 'A service could also have Dynamo use last write wins.',
    },
    siblings: {
      caption:
        'The read returns green and orange. Green replaced blue, but neither side knew of the other’s writes. Values that are both kept are called siblings.',
      explanation: paragraphs(
        'Both sides knew grey, so grey is gone. Whoever wrote green knew blue, so blue is gone too. Orange is the latest, but its writer had never heard of green, so it cannot replace green. Nothing is lost unseen, but the reader now has to merge the two, and write the result back.',
        'Dynamo knows this from the counters beside each value, which are called its vector clock. There is one counter for each node, and a write adds 1 to the counter of its own node. Green is ahead in n1’s counter, and orange in n5’s, so neither writer had seen the other’s value.',
      ),
      say: '“Merging by hand” shows how vector clocks work. Ask how a reader could merge two colours, and how it could merge two shopping carts.',
    },
    delete: {
      caption:
        'In CouchDB, n1 writes blue, then green. The cut-off n5 writes orange. After the heal, a client reads, deletes that value, and reads. What do the two reads get?',
      given:
        'CouchDB keeps each side’s last value until it is deleted. A read returns the one whose side made more changes.',
      options: {
        'orange-green': 'Orange, then green',
        'green-orange': 'Green, then orange',
        'green-blue': 'Green, then blue',
        'green-nothing': 'Green, then nothing',
      },
      explanation:
        'CouchDB has a third rule: it keeps both sides’ values, but a plain read returns only one of them. Time plays no part in that choice. Work out which values are stored after the heal, and which of them the delete removes.',
      cards: { n1: { button: 'Read again' } },
      say: 'Ask first what the client believes after its first read: that there is one colour, or two.',
    },
    resolution: {
      caption:
        'CouchDB keeps both values, but a read gets green, which took two changes. Orange is newer, so that read is stale. The delete is lost: it only uncovers orange.',
      explanation: paragraphs(
        'Each strip shows what a node stores. Region A changed the colour twice, and region B once, so green wins. Blue had already been replaced by green. Orange was confirmed after green, so a single copy would have returned orange: the first read is a stale read.',
        'The client then deletes the only value that it has seen. That removes green, and uncovers the orange that was hidden. After a confirmed delete, a single copy would hold nothing, but here the item is still there. So the picture marks the delete as lost.',
        'The rule that decides what remains is called conflict resolution. In CouchDB, an application has to ask for the conflicts, and delete the values that it does not want. Otherwise they stay stored, and can come back.',
      ),
      say: 'With equally many changes, a fixed rule breaks the tie, so that every node picks the same value.',
    },
    compare: {
      caption:
        'Seven set-ups get one write on each side: blue, and then orange. With these settings, all of them confirm both.',
      outcome: 'What remains depends on the product and its settings.',
      explanation:
        'A cross marks a confirmed write that is dropped, or hidden from a plain read. Cassandra and Voldemort confirm both writes because they are set to need only one copy. Set to need a majority of the copies, they refuse a write on a side without one. Cassandra uses last write wins, and Riak has a setting that turns siblings on or off. Voldemort keeps both values, and the reader’s program may supply a rule for them. Without such a rule, the reader gets the later value. The label AP does not tell you which of these you get.',
      say: 'Cassandra runs at LOCAL_ONE. Riak’s setting is allow_mult, whose default depends on the bucket type. Voldemort, which is no longer developed, has required-reads and required-writes set to 1.',
      faq: [
        {
          question: 'Why doesn’t every database keep both?',
          answer:
            'Then every reader has to be able to merge values. Last write wins is much simpler, and is fine for data that is written once. It also suits data that is simply overwritten, if the clocks are right.',
          forStudents: true,
        },
      ],
      checks: {
        kept: { label: 'It keeps', yes: 'Both values', no: 'Only orange' },
        shown: { label: 'A read returns', yes: 'Both values', no: 'One value' },
      },
    },
    apply: {
      given:
        'The list is one item. A region applies each “add” in one step, and sends the whole item to the other.',
      explanation:
        'Back to DynamoDB’s global table, with one node of each region drawn. DynamoDB has an atomic command, which adds to a list without a separate read, so that two customers in one region cannot overwrite each other. Ask what each region holds before the heal, and what it does with the other’s item.',
      say: 'Expect votes for all three products, because “atomic” sounds safe.',
    },
    'per-item': {
      caption: 'Each region adds to its own copy of the list. The regions then exchange whole lists.',
      outcome: 'The later list wins, so the confirmed milk is lost.',
      explanation:
        'The command is atomic only within its region. Between regions, DynamoDB sees two versions of one item, and keeps the later one. Only writes to the same item conflict. So store milk and eggs as separate items, and both additions survive. Keep values in one item only if they must always change together.',
      say: 'Ask what the other two rules would do. Dynamo would return both lists, and CouchDB would hide one.',
    },
    summary: {
      takeaway:
        '“AP” says that both writes are accepted, not that both are kept. Dropping one can lose an update, and keeping both makes readers merge them.',
      explanation:
        'You have seen three rules: keep the later write, keep both and return both, or keep both and return one. Voldemort lets the application supply the rule. Before you rely on an AP database, find out which rule it uses.',
    },
  },
  apply: {
    question:
      'A list in DynamoDB holds bread. During a partition, region A adds milk, and then region B adds eggs. What does the list hold after the heal?',
    choices: ['Bread, milk and eggs', 'Bread and milk', 'Bread and eggs', 'Only eggs'],
    explains:
      'Region B added eggs to its own copy, which had no milk. The regions exchange whole items, and the later one wins, so the milk is lost.',
  },
};
