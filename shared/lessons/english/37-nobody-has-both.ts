import type { LessonWords } from '../../teaching/lesson.ts';

export const nobodyHasBoth: LessonWords = {
  title: 'Why nobody can have both',
  question: 'In a partition, n1 is asked to write blue. Then n2 reads. Which promises are kept?',
  choices: ['Both', 'Only consistency', 'Only availability'],
  headline: 'Only consistency, because the write failed.',
  term: {
    name: 'CAP theorem',
    definition: 'In a partition, no store guarantees both consistency and availability.',
  },
  runs: { main: 'Two nodes', cp: 'etcd', ap: 'Last write wins' },
  decides: 'The write of blue, which n1 refused because n2 never acknowledged it.',
  explains:
    'To be available, n1 must confirm the write without hearing from n2, and n2 must answer the read without hearing from n1. Then n2 gives the same answer whether or not the write happened, and is wrong in one of the two cases. The only way out is for one of them not to serve its client.',
  hint: 'Invite any other design, and ask two things about it. Does n1 confirm blue during the partition? Does n2 answer the read? A no gives up availability. With two yeses, the two worlds are back.',
  interview: 'Sketch the proof of the CAP theorem.',
  answer:
    'Assume a store that is linearizable and available. Split its nodes in two, and lose all messages between the sides. A write on one side must complete, and so must a later read on the other. The reading side cannot tell this run from one without the write, in which it must return the old value. So it returns the old value here too, which is not linearizable.',
  slides: {
    lobby: {
      say: 'In the live class, one database refused strokes, and the others promised a cell twice. Could a cleverer database avoid both? You will act out Seth Gilbert and Nancy Lynch’s proof, from 2002, that none can.',
    },
    consistent: {
      caption:
        'C is consistency, CAP’s first promise. Every read returns the latest write, as a single copy would.',
      say: 'The precise name is linearizability, which “Could one copy have done this?” explores. We need only this much of it: a read that starts after all writes have ended returns the last one. Promising one cell to two painters breaks it too, because a single copy would not.',
      cards: {
        n1: { button: 'Write orange', prompt: 'Store the first value.' },
        n2: { button: 'Read', prompt: 'Did the write reach you?' },
      },
    },
    available: {
      caption:
        'A is availability, the second promise. Every request to a running node eventually succeeds. An error does not count.',
      say: 'There is no deadline, but there is no exception either: this is about every request to every node that has not failed, and not a percentage of uptime.',
    },
    partition: {
      caption:
        'P is partition tolerance, the third promise. The store must cope with a network that loses all messages between two sides.',
      say: 'Every node is still running, and clients can still reach it. C and A are things that a store does. A partition is something that happens to it. The question is whether both promises can survive one.',
    },
    decide: {
      caption: 'Decide for n2, which a partition has cut off. A client reads: what should n2 do?',
      given: 'n1 may have confirmed a write of blue.',
      say: 'Can we keep both C and A if no message gets through, perhaps for ever? Everybody plays n2 now, in a fresh run, and may follow any rule they like. The list is everything that has reached the node. Try to keep both promises. This answer is not graded.',
    },
    'two-worlds': {
      caption: 'n2 was in two worlds. Its inputs were identical, so your answer is the same in both.',
      say: 'These are two runs of the simulator. In World 2, n1 confirmed blue before the read began, as an available node must. The simulator has compared all of n2’s inputs, including their times and random numbers, and found no difference: the runs are indistinguishable to n2. Each phone shows what its own answer did. Ask who was right in both.',
      faq: [
        {
          question: 'What if n2 knows that there is a partition?',
          answer:
            'That does not help, because both worlds have the same partition. What n2 cannot know is whether anybody wrote behind it.',
        },
        {
          question: 'What if n1 does not confirm blue?',
          answer: 'Then n1 is not available. We will try that in a moment.',
        },
      ],
    },
    orange: {
      caption: 'Orange is right in only one world. In World 2, it misses a confirmed write.',
      say: 'World 1 forces this answer on any node that keeps both promises. So it answers orange in World 2 as well, where the write of blue had already ended. This is the contradiction in the paper.',
    },
    blue: {
      caption: 'Blue is right only in the other world. In World 1, you return what nobody wrote.',
      say: 'A lucky guess is no guarantee. This is why we need two worlds: either alone has a right answer. Any third colour is wrong in both.',
      faq: [
        {
          question: 'Could n2 toss a coin?',
          answer:
            'The coin knows nothing about n1. In at least one of the worlds, it is wrong at least half the time.',
        },
        {
          question: 'Could n2 say “orange, but it may be stale”?',
          answer: 'Yes, and that is often useful. But it is a weaker promise than linearizability.',
        },
      ],
    },
    error: {
      caption:
        'An error gives up availability. You are never wrong, but you serve the client in neither world.',
      say: 'In World 1 your copy was even up to date. You had no way of knowing that.',
      faq: [
        {
          question: 'Isn’t an error a response?',
          answer:
            'Not one that completes a read, which must return a value. If errors counted, a store that refused everything would keep both promises.',
        },
      ],
    },
    wait: {
      caption: 'Asking n1 gives up availability too. If the partition never heals, you wait for ever.',
      say: 'The picture stops here, but the partition need never end, and then the read is never answered. If you give up waiting, you are back at the other three options with nothing new to go on. There are no more options.',
      faq: [
        {
          question: 'Would clocks and timeouts help?',
          answer:
            'No. A timer fires at the same moment in both worlds. The paper proves the result without clocks (Theorem 1), and again with timers and a known limit on the delay of messages that arrive (Theorem 2).',
        },
        {
          question: 'Don’t real partitions heal?',
          answer:
            'Usually. If every partition is sure to heal and clients will wait for any length of time, waiting works. But for any deadline that you promise, a partition can last longer.',
        },
      ],
    },
    question: {
      given: 'n1 confirms only after n2 replies. n2 still reads its own copy.',
      say: 'Nothing works at n2, which leaves one hope: changing n1. The partition and the requests are those of World 2, and n2 still answers from its own copy. Remind the class that the promises cover every request.',
    },
    careful: {
      caption: 'Primary n1 asks n2 to prepare blue. It hears nothing.',
      outcome: 'Orange is now correct, but a running node failed a request.',
      say: 'n1 is the primary, which handles all writes. It asks n2 to prepare each one, and commits it, or makes it final, only after a yes. World 2 can only be prevented by never confirming the write. We have moved the refusal from the reader to the writer.',
      cards: {
        n1: { button: 'Write blue', prompt: 'Change the colour behind the partition.' },
        n2: { button: 'Read', prompt: 'Your node answers from its own copy.' },
      },
      faq: [
        {
          question: 'Is this design always linearizable?',
          answer:
            'No, although this run is. If the partition begins just before the commit arrives, n2 returns a stale value. It would also have to hold back reads while it has a prepared write whose fate it does not know.',
        },
      ],
    },
    result: {
      say: 'That completes the proof. If n1 does not confirm or n2 does not answer, the store is not available. If both do, it is not consistent in one of the two worlds. The argument covers every algorithm, because it uses only the fact that a node acts on what reaches it.',
      faq: [
        {
          question: 'Do more nodes help?',
          answer:
            'No. Split them into any two groups, and let n1 and n2 stand for the groups. That is how the paper puts it.',
        },
        {
          question: 'So we pick two out of three?',
          answer:
            'That slogan misleads. Partitions are something that the network does to you. You choose which promise to give up when one happens, and many databases guarantee neither.',
        },
        {
          question: 'Doesn’t a majority system such as etcd keep both?',
          answer:
            'No. Availability is about every running node, and those outside the majority fail their requests.',
        },
      ],
    },
    cp: {
      caption: 'A CP store stays consistent in a partition.',
      outcome: 'Some requests fail, as in the live class’s first round.',
      say: 'This is etcd again. CP does not mean that everything stops: the side with the majority carries on.',
    },
    ap: {
      caption: 'An AP store stays available in a partition.',
      outcome: 'Some answers are wrong, as in the live class’s second round.',
      say: 'Every node answers alone. These are the same requests, and the same partition. CP and AP are the two best cases: many real databases guarantee neither.',
    },
    cap: {
      caption: 'Two stores meet the same partition.',
      outcome: 'Each copes with it by giving up C or A.',
      checks: {
        c: { label: 'C: consistent', yes: 'Right answers', no: 'A stale read' },
        a: { label: 'A: available', yes: 'Serves all', no: 'An error' },
        p: { label: 'P: partition tolerant', yes: 'Keeps its promise', no: 'Keeps neither' },
      },
      say: 'Read the names off the rows: etcd is CP, and last write wins is AP. The proof says that no store can guarantee a row of three ticks.',
      faq: [
        {
          question: 'A vendor promises “linearizable and 99.999% available”. Is that impossible?',
          answer:
            'No. That availability is a percentage, and partitions may be rare. During one, some requests still fail.',
        },
      ],
    },
    healthy: {
      caption: 'Without a partition, etcd keeps both.',
      outcome: '“Pick two” misleads: the choice arises only in a partition.',
      say: 'The slogan suggests that a CP store is never available. But the theorem says that every design has some run in which a promise breaks, not that one breaks in every run.',
    },
    summary: {
      takeaway:
        '“Pick two” is no free choice. Partitions happen anyway. During one, choose consistency or availability.',
      say: 'This is the slogan’s other mistake. A design that calls itself CA has merely not said which promise it will break when the network fails.',
    },
  },
  apply: {
    question:
      'People say “pick two of three”, and etcd is CP. Today the network works. Which promises does etcd keep?',
    choices: ['Both C and A', 'Only consistency', 'Only availability'],
    explains:
      'CP and AP say what a store gives up during a partition. While the network works, it can keep both promises.',
  },
};
