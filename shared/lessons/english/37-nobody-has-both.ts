import type { LessonWords } from '#shared/teaching/lesson.ts';
import { paragraphs } from '../paragraphs.ts';
import { CITING_NOTES } from './citing-notes.ts';

export const nobodyHasBoth: LessonWords = {
  title: 'Why nobody can have both',
  question:
    'During a partition, n1 is asked to write blue. Then n2 reads. Which promises are kept for these two requests?',
  choices: ['Both', 'Only consistency', 'Only availability'],
  headline: 'Only consistency is kept, because the write was refused.',
  term: {
    name: 'CAP theorem',
    definition: 'During a partition, no database can guarantee both consistency and availability.',
  },
  runs: { main: 'Two nodes', cp: 'etcd', ap: 'Last write wins' },
  decides: 'The write of blue, which n1 refused because n2 never acknowledged it.',
  explains:
    'That completes the proof. If n1 confirms the write and n2 answers the read without hearing from each other, n2 is wrong in one of the two worlds. So one of them must return an error or wait, which gives up availability. No algorithm escapes this, because a node can act only on what reaches it.',
  hint: 'Invite any other design, and ask two things about it. Does n1 confirm blue during the partition? Does n2 answer the read? A no gives up availability. With two yeses, the two worlds are back.',
  interview: 'Sketch the proof of the CAP theorem.',
  answer:
    'Assume a database that is linearizable and available. Split its nodes in two, and lose all messages between the sides. A write on one side must complete, and so must a later read on the other. The reading side cannot tell this run from one without the write, in which it must return the old value. So it returns the old value here too, which is not linearizable.',
  slides: {
    lobby: {
      explanation: paragraphs(
        'We would like a database that runs on several nodes to make two promises: every answer is right, and every request is carried out.',
        'Can it keep both when the network between the nodes breaks? The CAP theorem says that no database can. You will play each of two nodes, and try every way out yourself. That is the proof which Seth Gilbert and Nancy Lynch published in 2002.',
      ),
      say: paragraphs(
        'If the class has played “Losing the quorum” and “Split brain”, remind it that one database refused strokes, and the other promised a cell twice. Ask whether a cleverer database could avoid both.',
        'None can, and this lesson proves it.',
      ),
    },
    consistent: {
      caption:
        'C is for consistency, the first promise. Every read returns the latest write, as a single copy would.',
      explanation:
        'Two nodes store one value, a colour, and clients can send requests to either. Each bar is one request. n1 confirmed a write of orange, and afterwards n2 read orange. The coloured strip shows what a single copy would have held, and the read agrees with it.',
      say: paragraphs(
        'The precise name is linearizability, which “Could one copy have done this?” explores.',
        CITING_NOTES.cellPromisedTwice.text,
      ),
      cards: {
        n1: { button: 'Write orange', prompt: 'Store the first value.' },
        n2: { button: 'Read', prompt: 'Did the write reach you?' },
      },
    },
    available: {
      caption:
        'A is for availability, the second promise. Every request to a running node eventually succeeds. An error does not count.',
      explanation: paragraphs(
        'This is the same run, drawn as two nodes with their copies. The crown marks n1 as the primary, which is another name for a leader. Both requests succeeded.',
        'The promise sets no deadline, but it allows no exception. If one running node never answers a request, or answers it with an error, the database is not available.',
      ),
      say: 'Stress that this is not a percentage of uptime.',
      faq: [
        {
          question: 'Is “that seat is already taken” an error?',
          answer:
            'No, it is the answer to the request. An error means that the node could not carry the request out.',
          forStudents: true,
        },
      ],
    },
    partition: {
      caption:
        'P is for partition tolerance. It means keeping a promise even during a partition, when the network loses all messages between two sides.',
      explanation: paragraphs(
        'Here is another database, with three nodes. Its name, last write wins, does not matter yet. Every node is running, but the partition, drawn as a zigzag, stops blue on its way to n2.',
        'P is not a third promise. A partition is a fault that no database can rule out: a cut cable or a wrong firewall rule is enough. Can both promises survive it?',
      ),
      say: 'Ask what could cause this. Cables get cut, switches break, firewalls are misconfigured, and links get overloaded. So nobody can opt out of partitions.',
    },
    decide: {
      caption: 'A partition has cut n2 off from n1, and a client asks n2 for the colour. What should n2 do?',
      given:
        'n1 may have confirmed a write of blue, but n2 would not have heard of it. The partition may last for ever.',
      explanation:
        'This choice is not graded. Try to keep both promises: give an answer, and make it the right one.',
      say: 'Everybody plays n2 now, in a fresh run, and may follow any rule they like.',
    },
    'two-worlds': {
      caption:
        'n2 could be in either of two worlds. It receives the same messages in both, so it gives the same answer in both.',
      explanation:
        'In World 1, the right answer is orange. In World 2, a client has written blue at n1, which had to confirm it to be available. The right answer is then blue, but that news cannot reach n2. The next four steps try each of n2’s choices in both worlds.',
      say: paragraphs(
        'These are two runs of the simulator, which has compared all of n2’s inputs, including their times and random numbers, and found no difference. Each phone shows what its own answer did. Ask who was right in both.',
        'Nobody can be. Each colour is wrong in one world, and an error or endless waiting gives up availability.',
      ),
      faq: [
        {
          question: 'What if n2 knows that there is a partition?',
          answer:
            'That does not help, because both worlds have the same partition. What n2 cannot know is whether anybody wrote behind it.',
          forStudents: true,
        },
        {
          question: 'What if n1 does not confirm blue?',
          answer: 'Then n1 is not available. We will try that in a moment.',
        },
      ],
    },
    orange: {
      caption: 'Answering orange is right only in World 1. In World 2, it misses a confirmed write.',
      explanation:
        'Blue was confirmed before the read began, so a single copy would have answered blue. This stale read breaks consistency.',
      say: 'World 1 forces this answer on any node that keeps both promises. This is the contradiction in the paper.',
    },
    blue: {
      caption: 'Answering blue is right only in World 2. In World 1, it returns a colour that nobody wrote.',
      explanation:
        'n2 has never heard of blue, so this answer is a guess. Any third colour would be wrong in both worlds.',
      say: 'This is why the proof needs two worlds: either one alone has a right answer.',
      faq: [
        {
          question: 'Could n2 toss a coin?',
          answer:
            'The coin knows nothing about n1. In at least one of the worlds, it is wrong at least half the time.',
          forStudents: true,
        },
        {
          question: 'Could n2 say “orange, but it may be stale”?',
          answer: 'Yes, and that is often useful. But it is a weaker promise than consistency.',
          forStudents: true,
        },
      ],
    },
    error: {
      caption:
        'Returning an error gives up availability. It is never a wrong value, but it serves the client in neither world.',
      explanation:
        'The database stays consistent. In World 1, n2’s copy was even up to date, but n2 had no way of knowing that.',
      faq: [
        {
          question: 'Isn’t an error a response?',
          answer:
            'Not one that completes a read, which must return a value. If errors counted, a database that refused everything would keep both promises.',
          forStudents: true,
        },
      ],
    },
    wait: {
      caption:
        'Asking n1 first gives up availability too. If the partition never ends, the client waits for ever.',
      explanation:
        'If n2 stops waiting, it is back at the other three choices. So nothing that n2 can do keeps both promises. One hope is left: to change what n1 does.',
      say: 'The picture stops here, but the partition need never end.',
      faq: [
        {
          question: 'Would clocks and timeouts help?',
          answer:
            'No. A timer fires at the same moment in both worlds. The paper proves the result without clocks (Theorem 1), and again with timers and a known limit on the delay of messages that arrive (Theorem 2).',
          forStudents: true,
        },
        {
          question: 'Don’t real partitions end?',
          answer:
            'Usually. If every partition is sure to end, and clients will wait for any length of time, waiting works. But for any deadline that you promise, a partition can last longer.',
          forStudents: true,
        },
      ],
    },
    question: {
      given: 'n1 confirms a write only after n2 has replied. n2 answers reads from its own copy.',
      explanation:
        'If n2 does not reply within a second, n1 drops the write and reports an error. Both promises cover reads and writes alike.',
      say: 'The partition and the requests are those of World 2.',
    },
    careful: {
      caption: 'n1 tells n2 about blue, and hears no reply. Then n2 reads.',
      outcome: 'Orange is now the right answer, but only because n1 refused the write.',
      explanation:
        'n1 will not use blue until n2 has replied, but its message cannot cross the partition. So blue is never written, and World 2 can no longer happen. We have only moved the error from the reader to the writer.',
      cards: {
        n1: { button: 'Write blue', prompt: 'Try to change the colour on your side of the partition.' },
        n2: { button: 'Read', prompt: 'Your node answers from its own copy.' },
      },
      faq: [
        {
          question: 'Is this design always consistent?',
          answer:
            'No, although this run is. After n2 has replied, n1 must still tell it that the write is final. If a partition stops that last message, n2 returns a stale value.',
          forStudents: true,
        },
      ],
    },
    result: {
      reason:
        'n2’s answer is right only because n1 refused a request. Had n1 accepted it, the answer would be stale.',
      say: 'Invite any other design, and test it against the two worlds.',
      faq: [
        {
          question: 'Do more nodes help?',
          answer:
            'No. Split them into any two groups, and let n1 and n2 stand for the groups. That is how the paper puts it.',
          forStudents: true,
        },
        {
          question: 'So we pick two out of three?',
          answer:
            'That slogan misleads. Partitions are something that the network does to you. You choose which promise to give up when one happens, and many databases guarantee neither.',
        },
        {
          question: 'Can a database keep both by letting the larger side decide?',
          answer:
            'No. Availability is about every running node, and those on the smaller side would have to fail their requests. The next step shows such a database.',
          forStudents: true,
        },
      ],
    },
    cp: {
      caption:
        'A CP database stays consistent during a partition. Examples are etcd, HBase and Google’s Spanner.',
      outcome: 'The price: n2 is cut off, so its read goes unanswered.',
      explanation:
        'CP stands for consistent under partition. This is etcd, which by default serves a request only if a majority takes part. n1 and n3 are two of three, so they confirm blue. n2 reports an error instead of its old orange.',
      say: paragraphs(CITING_NOTES.firstRound.text, 'CP does not mean that everything stops.'),
    },
    ap: {
      caption:
        'An AP database stays available during a partition. Cassandra, CouchDB and Riak are usually called AP.',
      outcome: 'The price is wrong answers: n2 is cut off, so its read is stale.',
      explanation:
        'AP stands for available under partition. Here is last write wins again, with the same requests and the same partition. Every node answers alone, from its own copy. Real AP databases are more complex, and how available they are depends on their settings.',
      say: paragraphs(
        CITING_NOTES.secondRound.text,
        'CP and AP are the two best cases: many real databases guarantee neither.',
      ),
    },
    cap: {
      caption: 'Two databases meet the same partition.',
      outcome: 'Each keeps one promise during the partition, and gives up the other.',
      checks: {
        c: { label: 'C: consistent', yes: 'Right answers', no: 'A stale read' },
        a: { label: 'A: available', yes: 'Serves all', no: 'Not served' },
      },
      explanation:
        'P is not in the table, because the partition is the test that both databases face. The proof says that no database can guarantee both ticks.',
      say: 'Have the class read the names CP and AP off the rows.',
      faq: [
        {
          question: 'A vendor promises “consistent and 99.999% available”. Is that impossible?',
          answer:
            'No. That availability is a percentage, and partitions may be rare. During one, some requests still fail.',
          forStudents: true,
        },
      ],
    },
    healthy: {
      caption: 'Without a partition or a crash, etcd keeps both promises.',
      outcome: '“Pick two” is misleading: the theorem forces a choice only during a partition.',
      explanation:
        'The slogan suggests that a CP database is never available. But the proof needed lost messages, and here every node reaches a majority. This lesson’s AP database, though, can give stale reads even without a partition, because it never waits for the other copies.',
    },
    apply: {
      explanation:
        'CAP is often summed up as “pick two of C, A and P”. Here every node is running, and can reach the other two.',
    },
    summary: {
      takeaway:
        'No database can rule out partitions. During one, it cannot guarantee both consistency and availability.',
      explanation:
        'A node that is cut off cannot tell whether the other side has written. So ask which promise a database breaks when the network fails. Then check the answer: cut the network of a test system on purpose, before it happens to real users.',
      say: 'A design that calls itself CA has merely not said which promise it will break.',
    },
  },
  apply: {
    question:
      'People say “pick two of three”, and etcd is CP. Today the network works. Which promises does etcd keep?',
    choices: ['Both C and A', 'Only consistency', 'Only availability'],
    explains:
      'CP says what a database gives up during a partition. While the network works, it can keep both promises.',
  },
};
