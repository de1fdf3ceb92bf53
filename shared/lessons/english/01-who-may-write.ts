import type { LessonWords } from '#shared/teaching/lesson.ts';
import { paragraphs } from '../paragraphs.ts';
import { RETRY_AFTER_TIMEOUT } from './common-questions.ts';

export const whoMayWrite: LessonWords = {
  title: 'Leaders and network partitions',
  question: 'During a partition, n1 writes blue and n4 writes orange. Then n2 reads. What does n2 get?',
  choices: ['Grey', 'Nothing: not served', 'Blue', 'Orange'],
  headline: 'n2 is not served: even a read needs a majority.',
  term: {
    name: 'Quorum',
    definition: 'The number of nodes that must take part in a request. Here it is a majority.',
  },
  decides: 'The read at n2 during the partition, which went unanswered although n2 has a copy.',
  explains:
    'n2 holds grey, but cannot know whether the other side has replaced it, and blue was never committed. Only one side of a partition can have a majority. Every other side returns errors rather than risk a wrong answer.',
  hint: paragraphs(
    'A class that has played “Losing the quorum” knows that the smaller side cannot write, and often expects it to keep reading. Ask how n2 could know that grey is still the latest value.',
    'It cannot know, because the other side may have confirmed a newer write.',
  ),
  interview: 'What stops working in a majority-based cluster such as etcd during a network partition?',
  answer:
    'The minority side serves no writes or linearizable reads until the partition heals. The majority side carries on, after a short election if it lost the leader. If no side has a majority, all of them stop.',
  slides: {
    lobby: {
      explanation: paragraphs(
        'A database that runs on one server is gone when that server fails. So important databases run on a cluster of servers, called nodes, and each node keeps a copy of the data.',
        'But the network can fail too, so that some nodes cannot reach the others. This is called a partition. Who may still read and write then? You will play one node of etcd, a widely used database, and find out.',
      ),
      say: 'If the class has played “Losing the quorum”, tell it that this is the same database, with five nodes and in slow motion.',
    },
    cluster: {
      caption: 'Five nodes each keep a copy, and one of them is the leader. The leader wears the crown.',
      explanation: paragraphs(
        'The nodes store one value, a colour, which is still empty. They stand in two server rooms, group A and group B.',
        'The leader decides the order of all writes. The arrows are its heartbeats, which show that it is still there. If the other nodes stop hearing them, they can elect a new leader. That takes the votes of a majority: three of the five.',
      ),
      say: 'Kubernetes keeps its data in etcd.',
    },
    grey: {
      caption: 'n3 writes grey. Every write goes through the leader.',
      outcome: 'The write is confirmed once a majority has it: three of the five nodes.',
      explanation: paragraphs(
        'n3 passes grey to the leader, which sends it to every node. Once three have stored it, the write is final, or committed, and n3 gets its OK. The dots count the nodes that had it by then, and the upright line marks how many it needs.',
        'By default, reads need a majority too. A node checks with the leader that its copy is up to date, and the leader checks that a majority still follows it.',
      ),
      say: 'Count the dots with the class. The leader does not wait for all five.',
      cards: { n3: { button: 'Write grey', prompt: 'Store the first value in the cluster.' } },
    },
    question: {
      given: 'Every read and every write needs a majority of the five nodes.',
      explanation:
        'Nobody tells the nodes about the partition: all they notice is silence. n1 writes at once. n4 writes twelve seconds later, which leaves enough time for an election.',
      say: 'Have students vote on their own first, and then compare with a neighbour.',
    },
    blue: {
      caption: 'The partition begins, and the leader n1 writes blue.',
      outcome: 'Blue reaches only n2. Two of five is not a majority, so the write waits.',
      explanation:
        'n1 has lost its majority, which is why its crown is pale. But it still believes that it is the leader, so it stores blue and sends it on. Blue is drawn dashed because it is not committed, and until it is, no read will return it.',
      say: 'Have the class count the nodes that n1 can reach.',
      faq: [
        {
          question: 'Can a node tell a partition from a crash?',
          answer:
            'No. In both cases its messages go unanswered, so it must act in a way that is safe either way.',
          forStudents: true,
        },
      ],
      cards: { n1: { button: 'Write blue', prompt: 'You are the leader. Try to change the colour.' } },
    },
    election: {
      caption: 'Group B hears no more heartbeats, so it holds an election.',
      outcome: 'Three votes make n4 the new leader. Group A is left without one.',
      explanation: paragraphs(
        'Each node has a timer of a random length, which every heartbeat resets. n4’s timer ran out first, so n4 asked for votes. Each election begins a new numbered period, called a term, so that nodes can tell a new leader from an old one.',
        'Meanwhile, n1 noticed that too few nodes answer, and stepped down. Its write of blue timed out unanswered, so its writer cannot know whether it will take effect: n1 and n2 still store blue, and it might yet reach a third node.',
      ),
      say: 'If the class has played “Losing the quorum”, compare blue with the strokes that timed out on the smaller side.',
      faq: [
        {
          question: 'Why doesn’t A elect a leader as well?',
          answer:
            'A candidate needs three votes, a majority of all five nodes. Nodes that cannot be reached still count towards the five.',
          forStudents: true,
        },
        RETRY_AFTER_TIMEOUT,
      ],
    },
    orange: {
      caption: 'n4 writes orange in group B.',
      outcome: 'Three of the five nodes store it, so the write is confirmed.',
      explanation: 'The database’s value is now orange. n1 and n2 cannot know that, and still hold grey.',
      say: 'Count again with the class.',
      cards: { n4: { button: 'Write orange', prompt: 'Try to change the colour from group B.' } },
    },
    reads: {
      caption: 'n2 reads in group A, and n5 reads in group B.',
      outcome:
        'n5 gets orange. Without a majority, n2 leaves the read unanswered rather than return an old value.',
      explanation:
        'n5 checks with its leader, which can still reach a majority. n2 has no leader to ask. Returning grey from its own copy would be wrong, because orange has already been confirmed.',
      say: 'This is the choice in the CAP theorem: etcd gives up availability in group A to stay consistent.',
      cards: {
        n2: { button: 'Read', prompt: 'Does group A still answer?' },
        n5: { button: 'Read', prompt: 'Does group B still answer?' },
      },
    },
    heal: {
      caption: 'The partition heals: the link works again. n2 reads once more.',
      outcome: 'Group A catches up with orange, and drops the unconfirmed blue.',
      explanation:
        'n1 and n2 hear from n4, the leader of a newer term, so they follow it and copy what they missed. Blue is thrown away, which is called a rollback. Nobody was told that blue was saved, so no promise is broken.',
      say: 'Ask what the writer of blue knew after the timeout. Nothing: only now is it certain that blue is gone.',
      cards: { n2: { button: 'Read again', prompt: 'The network is back. What does your node say now?' } },
      faq: [
        {
          question: 'Could blue have survived?',
          answer:
            'Yes. Had the link come back before group B’s election, blue could have been committed, even if its writer had stopped waiting.',
          forStudents: true,
        },
      ],
    },
    result: {
      reason: 'n2 reaches only two of the five nodes, so it cannot check that its copy is up to date.',
      say: 'Having the leader did not help group A. Having a majority helped group B.',
      faq: [
        {
          question: 'Was the cluster available?',
          answer:
            'For users in group B, yes, after a short election. But the running nodes in group A could not serve requests. In the strict sense of the CAP theorem, which the lesson “Why nobody can have both” explains, the cluster was not available.',
          forStudents: true,
        },
      ],
    },
    'no-majority': {
      caption: 'The leader reaches three of the seven nodes.',
      outcome: 'A majority of seven is four, so no group can write.',
      explanation:
        'Being the largest group is not enough, and neither is having the leader. Group A cannot tell whether the other four nodes can still reach each other. If they could, they would be a majority, and might be writing something else.',
      cards: { n1: { button: 'Write blue' } },
    },
    apply: {
      given: 'A write needs a majority of all nodes.',
      explanation:
        'The partition will cut every link between the three rooms. Nodes that cannot be reached still count as members of the cluster.',
    },
    summary: {
      takeaway:
        'Here, only a side with a majority can read or write, so answers never conflict. The price: every other side answers with errors.',
      explanation:
        'Users on the other sides get no service, although their nodes are running. Could a cleverer database serve every side, and still never be wrong? The lesson “Why nobody can have both” answers that.',
    },
  },
  apply: {
    question: 'A partition splits seven nodes into groups of three, two and two. Which group can write?',
    choices: ['The largest group', 'Every group', 'No group'],
    explains:
      'A majority of seven is four. Being the largest group is not enough, and neither is having the leader.',
  },
};
