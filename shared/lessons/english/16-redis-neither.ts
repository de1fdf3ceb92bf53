import type { LessonWords } from '../../teaching/lesson.ts';

export const redisNeither: LessonWords = {
  title: 'Failover in Redis Cluster',
  question: 'The master n2 is cut off. It is sent blue after 5 s, and orange after 30 s. What happens?',
  choices: ['Both refused', 'Both accepted', 'Blue lost, orange refused', 'Blue kept, orange refused'],
  headline: 'Redis accepts blue and loses it, then refuses orange.',
  term: {
    name: 'Asynchronous replication',
    definition: 'The master confirms a write before its replicas have it, so a failover can lose that write.',
  },
  runs: { main: 'Redis Cluster', cp: 'etcd (CP)', ap: 'Vector clocks (AP)' },
  decides:
    'The two writes on the minority side. Blue succeeded but no node had it at the end, and orange was refused.',
  explains:
    'The master confirmed blue before its replica had it. A majority of the masters then promoted that replica, and the old master discarded its own data when it rejoined. By the time orange arrived, the master had noticed the partition and refused. So Redis Cluster is neither consistent nor available in the CAP sense.',
  hint: 'Ask whether this makes Redis a bad product. It is very fast, and in a cache a lost value costs only another trip to the database.',
  interview: 'Is Redis Cluster CP or AP?',
  answer:
    'Neither. It can lose acknowledged writes in a failover, and it refuses requests on the minority side of a partition.',
  slides: {
    lobby: { say: 'Databases are often sorted into CP and AP. Let us see where Redis Cluster belongs.' },
    write: {
      caption: 'The colour’s master, n2, confirms a write at once.',
      outcome: 'Its replica gets a copy afterwards.',
      say: 'There are three masters, each with a share of the keys and one replica. We follow just one key.',
      cards: { n2: { button: 'Write grey', prompt: 'You are the master for this key.' } },
    },
    masters: {
      caption: 'Three masters share the keys, and the colour belongs to n2.',
      outcome: 'A client asks that master directly.',
      say: 'A Redis node never forwards a request. The replicas of n1 and n3 are not drawn. The masters also watch each other. One that cannot reach a majority of the masters for 15 seconds stops, and that majority promotes its replica. Replicas have no vote.',
      cards: { n1: { button: 'Read', prompt: 'Your read goes to the master for this key.' } },
    },
    question: {
      given: 'A master confirms alone. Cut off for 15\u00a0s, it stops and is replaced.',
      say: 'For each write, ask whether the master has noticed the partition yet, and whether the replica can hear it.',
    },
    early: {
      caption: 'Five seconds into a partition, n2 is sent blue.',
      outcome: 'It confirms at once. The copy does not reach its replica.',
      say: 'Ask the student at n2 to read out the answer. Is that value safe?',
      cards: { n2: { button: 'Write blue after\u00a05\u00a0s', prompt: 'You are the master for this key.' } },
    },
    election: {
      caption: 'After 15 seconds, n2 stops. Two of the three masters vote to promote its replica, n5.',
      say: 'This is the failover. Only masters vote, so count masters, not nodes. n2 reaches no other master, and stops.',
    },
    late: {
      caption: 'After 30 seconds, n2 is sent orange.',
      outcome: 'n2 has stopped serving, so orange is refused.',
      say: 'The literal error is CLUSTERDOWN. Stopping limits the damage to the first 15 seconds.',
      cards: {
        n2: { button: 'Write orange after\u00a030\u00a0s', prompt: 'Your client can still reach you.' },
      },
    },
    failover: {
      caption: 'A client in B cannot reach n2, and finds the new master.',
      outcome: 'n5 never received blue, and answers grey.',
      say: 'The new master has no way of knowing that it has missed a write.',
      cards: { n3: { button: 'Read', prompt: 'Your side has a new master for this key.' } },
    },
    heal: {
      caption: 'The partition heals. The old master copies the new one.',
      outcome: 'Grey overwrites the confirmed blue.',
      say: 'There is no merge and no error. The old master simply replaces its data.',
      faq: [
        {
          question: 'Does the WAIT command prevent this?',
          answer:
            'It tells the client how many replicas have the write, so the client would know that blue is unsafe. It does not undo the write or make Redis strongly consistent.',
        },
      ],
      cards: {
        n4: { button: 'Read', prompt: 'Everyone is connected again.' },
        n5: { button: 'Read', prompt: 'Everyone is connected again.' },
        n6: { button: 'Read', prompt: 'Everyone is connected again.' },
      },
    },
    result: {
      say: 'A CP system would not have lost blue, and an AP system would not have refused orange. Let us check that.',
    },
    asynchronous: {
      caption: 'Blue was confirmed while only one node had it.',
      say: 'Not waiting for the replica is what makes Redis fast.',
    },
    compare: {
      caption: 'The same requests in three systems.',
      outcome: 'Redis Cluster is neither consistent (CP) nor available (AP).',
      say: 'The CAP theorem says that you cannot have both. It does not promise that you get either one. Vector clocks keep both writes, but pay with a stale read.',
      faq: [
        {
          question: 'Why would anyone design it that way?',
          answer:
            'Not waiting for replicas makes writes very fast, and never merging keeps the data types simple. For a cache, that is a good trade.',
        },
      ],
      checks: {
        available: { label: 'Available', yes: 'Yes', no: 'Refused' },
        consistent: { label: 'Consistent', yes: 'Yes', no: 'Stale read' },
        durable: { label: 'Confirmed writes', yes: 'Kept', no: 'Lost' },
      },
    },
    apply: {
      given: 'It confirms alone. Cut off for 3 s, it stops and is replaced.',
      cards: { n2: { button: 'Write blue after\u00a01\u00a0s' } },
    },
    'still-lost': {
      caption: 'The master has not noticed yet, so it confirms blue.',
      outcome: 'Its replica takes over without blue, and overwrites it.',
      say: 'The window for lost writes is only shorter. Only waiting for the replica before confirming would tell the client the truth. A very short timeout also causes needless failovers.',
    },
    summary: {
      takeaway: 'Redis Cluster can both lose confirmed writes and refuse new ones.',
      faq: [
        {
          question: 'How do other databases avoid this loss?',
          answer:
            'They wait for more copies. MongoDB calls the number a write concern. With w: 1 or any other minority, a failover can roll a confirmed write back. With w: majority, its default, every new primary has the write.',
        },
      ],
    },
  },
  apply: {
    question: 'A master is cut off, and is sent blue 1 s later. What happens to blue?',
    choices: ['It is refused', 'It is confirmed, then lost', 'It is confirmed and kept'],
    explains:
      'The master still confirms without its replica until the timeout is over. A shorter timeout narrows the window in which writes are lost, but cannot close it.',
  },
};
