import type { LessonWords } from '#shared/teaching/lesson.ts';
import { paragraphs } from '../paragraphs.ts';

export const whoTakesWrites: LessonWords = {
  title: 'One leader, several or none',
  question:
    'Every node is a leader. While n3 is cut off, n1 sets the price from 10 to 20, and then n3 adds 5. What do they hold after the heal?',
  choices: ['Both 25', 'Both 15', 'n1 has 25, n3 has 20', 'n1 has 20, n3 has 15'],
  headline: 'n1 holds 25, and n3 holds 20.',
  term: {
    name: 'Multi-leader replication',
    definition: 'Several nodes accept writes on their own, and send them to each other afterwards.',
  },
  runs: {
    main: 'One leader',
    several: 'Several leaders',
    timestamps: 'Several leaders, last write wins',
    none: 'No leader',
    'one-partition': 'One leader, in a partition',
    'one-crash': 'One leader, after a crash',
    'none-partition': 'No leader, in a partition',
    'none-crash': 'No leader, after a crash',
    'timestamps-partition': 'Several leaders, in a partition',
    'timestamps-crash': 'Several leaders, after a crash',
  },
  decides: 'The reads at n1 and n3, after each leader has received the other’s write.',
  explains:
    'Each leader confirmed its own write at once, and sent it on when the partition healed. n1 went from 10 to 20, and then added 5. n3 went from 10 to 15, and then set the price to 20. Both have now applied both writes, and no message is missing, so waiting will not help. With several leaders, nothing puts the writes into one order.',
  hint: 'Have one student play n1 and another n3, each with a card for their own write. Then let them swap the cards.',
  interview:
    'Compare single-leader, multi-leader and leaderless replication. What is state-machine replication?',
  answer:
    'One leader orders all writes, but they pause when it fails. If every copy applies its log of deterministic commands in order, that is state-machine replication. Several leaders accept writes even in a partition, but reads can be stale, and conflicts must be resolved. Without a leader, each request goes to all copies and waits for a quorum: no failover is needed, but nothing orders concurrent writes, and copies need repair.',
  slides: {
    lobby: {
      explanation: paragraphs(
        'A database keeps copies of its data on three nodes. Which of them may accept a write? A node that decides the order of writes is called a leader, and there are three designs: one leader, several leaders, or none.',
        'A shop’s price starts at 10. One client sets it to 20, and then another adds 5. You will follow these two writes through each design, and find out what each design costs.',
      ),
      say: 'Write the two commands on the board, and leave them there: “set to 20” and “add 5”.',
    },
    'one-leader': {
      caption:
        'With one leader, every write goes to n1, which puts it into a list: its log. Every node applies the same log, in the same order.',
      outcome: 'So every copy goes from 10 to 20 to 25. This is called state-machine replication.',
      explanation: paragraphs(
        'The crown marks the leader, which is also called the primary. The other nodes are its followers. Each node’s log has the same numbered entries, which show the price that each write leaves. The first entry is not drawn: it only records that n1 became the leader. This design is called single-leader replication.',
        'A state machine is a program whose next state depends only on its present state and a command. Copies that start alike, and apply the same commands in the same order, must end alike. So the nodes only have to agree on the log. Raft is a protocol for that. In Raft, an entry is final once the leader that created the entry has copied it to a majority of the nodes. All earlier entries are then final too.',
      ),
      say: 'Ask what the price would be if one node applied the last two commands the other way round. Do not confirm the answer yet.',
      cards: {
        n1: { button: 'Set to 20', prompt: 'You are the leader. Your client changes the price.' },
        n2: { button: 'Set to 10', prompt: 'You are a follower, so your client’s write goes to the leader.' },
        n3: { button: 'Add 5', prompt: 'You are a follower, so your client’s write goes to the leader.' },
      },
      faq: [
        {
          question: 'Can any command go into the log?',
          answer:
            'Only a deterministic one, which has the same result on every node. “Add a random number” or “store the time” would make the copies differ. The leader has to choose that number or time, and put it into the entry.',
          forStudents: true,
        },
        {
          question: 'Is an entry final whenever a majority has it?',
          answer:
            'No. In Raft, a new leader may copy an earlier leader’s entry to a majority, and a still later leader can replace it all the same. So a leader counts copies only for entries of its own term, which is its time in office. Once one of those is final, so are the older entries before it.',
          forStudents: true,
        },
      ],
    },
    question: {
      given: 'A leader applies its own client’s write at once, and another leader’s write when it arrives.',
      explanation:
        'With only one leader, a client that cannot reach it cannot write. So now every node is a leader, and wears a crown. A partition cuts off n3, and later heals. The leaders then send each other the commands “set to 20” and “add 5”. Follow the price on each of the two nodes.',
      say: 'Expect votes for 25, because a single copy would end there.',
    },
    result: {
      reason: 'Both applied both writes, but in different orders. n1 added 5 last, and n3 set 20 last.',
      say: 'This is what the single log prevented. Ask how the leaders could still come to agree.',
    },
    'last-write-wins': {
      caption:
        'So several leaders need a rule for conflicts. A common one is last write wins: leaders send the new price, and keep the one with the later timestamp.',
      outcome: 'Now the copies agree on 15. But the confirmed change to 20 is lost.',
      explanation: paragraphs(
        'Here are the same two writes. Each now carries a timestamp: the time at which it was made. n3 added 5 to the 10 that it knew, and its 15 has a later timestamp than n1’s 20. A single copy could never have ended at 15: the two orders give 25 and 20.',
        'Other rules keep both values for the application to merge, or allow only commands whose order does not matter. Multi-leader replication suits data centres that are far apart, and apps that work offline, because no write waits for another leader.',
      ),
      say: 'DynamoDB’s global tables use this rule by default. “Conflicts in AP databases” compares it with others.',
    },
    'no-leader': {
      caption:
        'No node is a leader. In a partition, n1 sets the price from 10 to 20, and the cut-off n3 tries to add 5. What does n3’s client read after the heal?',
      given:
        'A read asks all copies, needs two answers, and takes the newest. A write reads first. If that read fails, the write stores nothing and gives up.',
      options: { '10': '10', '15': '15', '20': '20', '25': '25' },
      explanation:
        'In the third design, each node’s client sends its request to all three copies itself, and needs answers from two. That number is called a quorum. Each value carries a version number, which is why a write reads first: it needs the next number. The nodes do not send writes to each other. Work out which of the two writes succeed, and which copies the read can reach.',
      say: 'If students are stuck, ask what each of the three copies holds at the heal.',
    },
    leaderless: {
      caption:
        'The read gets 20. n3 could not reach a second copy, so “add 5” was refused. n3 still holds 10, but any two copies include a 20. This is leaderless replication.',
      explanation: paragraphs(
        'The write of 20 reached n1 and n2, which is a quorum. n3 was alone, so its first step, the read, found no quorum, and it stored nothing. After the heal, n3’s own copy is out of date, but a read needs two copies, and one of any two has the 20.',
        'Not every database reads before it writes. Cassandra sends a write straight to the copies. If too few answer in time, the client gets an error, but those copies keep the value, and a later read may return it.',
        'There is no leader that could bring n3 up to date. In real leaderless databases, such as Cassandra and Riak, a read that finds an old copy sends it the newer value, which is called read repair. The copies are also compared in the background.',
      ),
      say: 'With N copies, W for a write and R for a read, the two overlap if R + W > N. Here, 2 + 2 > 3.',
      faq: [
        {
          question: 'Do quorums order writes as a leader does?',
          answer:
            'No. If two clients read 10 at the same moment, and each adds 5, both write 15. Concurrent writes still conflict, and need a rule such as last write wins.',
          forStudents: true,
        },
      ],
    },
    design: {
      caption:
        'Test 1: n3 is cut off, n1 sets 20, and n3 reads. Test 2: n1 crashes, and n3 adds 5. Which design has no stale read in test 1, and no pause in test 2?',
      given:
        'A refused read is not stale. The single leader is n1, and electing another takes a few seconds.',
      options: {
        one: 'One leader, which answers all reads',
        none: 'No leader, with quorums of two',
        timestamps: 'Several leaders, with last write wins',
      },
      checks: {
        fresh: { label: 'Test 1: the cut-off n3 reads', yes: 'Refused, so not stale', no: 'Stale' },
        prompt: { label: 'Test 2: a write after n1 crashes', yes: 'No pause', no: 'Waits or not served' },
      },
      explanation:
        'Each design is tested twice, and each test starts afresh with a price of 10. In test 1, n1 sets the price to 20 while n3 is cut off. n3’s client then reads, still cut off. That read is stale if it returns the old 10. In test 2, the network works, but n1 crashes, and n3’s client adds 5 straight afterwards.',
      say: 'Ask each camp to name the test that the other two designs fail.',
    },
    'trade-offs': {
      caption:
        'Only the leaderless design passes both tests, though it refuses n3’s read. A single leader pauses writes when it crashes, and several leaders may be stale.',
      explanation: paragraphs(
        'Without a leader, no node is special: any two copies are a quorum, so there is no failover to wait for. With one leader, a crash of that leader stops all writes until the others have elected a new one. With several, a node that is cut off answers from its own copy.',
        'Two tests do not make one design the best. Only the multi-leader design keeps serving the cut-off n3. And without a leader, two clients who add 5 to 10 at the same moment can both get an OK, and leave 15. Of these three designs, only a single leader puts such writes into one order, so that both count.',
        'A single leader can give a stale read too, in another test. If the leader itself is cut off, it may go on answering from its own copy after the others have replaced it.',
      ),
      say: 'Ask for an application that needs each design: a bank account, a calendar that works offline, a store of sensor readings.',
    },
    apply: {
      given:
        'A leader confirms its write once a majority has logged it. Every node copies the newest leader’s log. No client tries again.',
      explanation:
        'Back to state-machine replication with one leader. This time the partition cuts off the leader itself, which at first does not notice. Work out which entries a majority stores, and whose log counts after the heal.',
      say: 'Ask what n1’s client has been told when the partition heals.',
    },
    'one-log': {
      caption:
        'Only n1 logged “set to 20”, so that write never became final. The other two elect a leader, and add 5 to 10. After the heal, n1 copies their log.',
      outcome: 'Every copy holds 15, and no confirmed write is lost: n1 never confirmed the 20.',
      explanation: paragraphs(
        'For a while, two nodes may each think that they lead. But only one of them is on the side with a majority, here n2 and n3, so only one log counts. n1 drops its entry, and applies the same commands as the others. In the picture, the dropped entry is struck through. Entry #3 is not drawn: it only records the new leader.',
        'Last write wins also ended at 15, but there a client had been told that its 20 was stored. Here, that client got no OK, and can try again.',
      ),
      say: 'Contrast this with “Replication”, whose primary confirmed a write before any backup had it.',
    },
    summary: {
      takeaway:
        'One leader gives one order, but pauses in a failover. Several leaders always accept writes, which can conflict. Without a leader, requests need a quorum.',
      explanation: paragraphs(
        'Single-leader: all writes pass through one node, so they cannot conflict. Clients that cannot reach it cannot write. If every copy applies the same commands from one agreed log, that is state-machine replication, also called active replication.',
        'Multi-leader: each leader confirms on its own, so writes are fast and continue in a partition. Reads can be stale, and conflicts need a rule.',
        'Leaderless: each request goes to all copies, and waits only for a quorum of them, so there is no failover. Concurrent writes still conflict, and old copies need repair.',
      ),
      say: 'PostgreSQL and etcd have one leader, CouchDB’s replicating servers are several leaders, and Cassandra has none.',
    },
  },
  apply: {
    question:
      'A partition cuts off the only leader, n1, which then logs “set to 20”. The others elect a leader, and add 5 to 10. What do the copies hold after the heal?',
    choices: ['All 15', 'All 20', 'All 25', 'They differ'],
    explains:
      'The entry “set to 20” never reached a majority, so it was never confirmed. After the heal, n1 replaces it with the new leader’s “add 5”.',
  },
};
