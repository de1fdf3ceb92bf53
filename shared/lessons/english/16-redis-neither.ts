import type { LessonWords } from '#shared/teaching/lesson.ts';
import { paragraphs } from '../paragraphs.ts';

export const redisNeither: LessonWords = {
  title: 'Failover in Redis Cluster',
  question:
    'The master n2 is cut off for 45 seconds. A client writes blue there after 5 seconds, and orange after 30 seconds. What happens to the two writes?',
  choices: ['Both refused', 'Both accepted', 'Blue lost, orange refused', 'Blue kept, orange refused'],
  headline: 'Blue is confirmed and then lost. Orange is refused.',
  term: {
    name: 'Asynchronous replication',
    definition: 'The master confirms a write before its replicas have it, so a failover can lose that write.',
  },
  labels: { A: 'Room A', B: 'Room B', C: 'Room C' },
  runs: {
    main: 'Redis Cluster',
    cp: 'etcd (CP)',
    ap: 'A database that keeps both values (AP)',
    impatient: 'The cluster with a timeout of 3 s',
    patient: 'The cluster with a timeout of 15 s',
    'masters-together': 'Two rooms, all masters in one',
    'two-mixed': 'Two rooms, masters in both',
    'three-mixed': 'Three rooms, replicas apart',
    'three-pairs': 'Three rooms, replicas with their masters',
  },
  decides:
    'The two writes on the minority side. Blue succeeded but no node had it at the end, and orange was refused.',
  explains:
    'The master confirmed blue before its replica had it. After 15 seconds, the old master stopped, and the other masters promoted its replica. So orange was refused. After the heal, which the picture shows, the old master threw its own data away. Redis Cluster can both lose a write and refuse one.',
  hint: 'Ask whether this makes Redis a bad product. It is very fast, and in a cache a lost value costs only another trip to the database.',
  interview: 'Is Redis Cluster CP or AP?',
  answer:
    'Neither. It can lose acknowledged writes in a failover, and it refuses requests on the minority side of a partition.',
  slides: {
    lobby: {
      explanation: paragraphs(
        'Redis Cluster is a very fast database that runs on several nodes. During a partition, a database can guarantee at most one of two promises. It can be consistent (CP), and never give a wrong answer. Or it can be available (AP), and never refuse a request.',
        'Which one is Redis Cluster? You will cut off one of its nodes, and find out. Then you will test three things that its operator can change.',
      ),
    },
    write: {
      caption:
        'The database stores a colour. The node in charge of it, n2, is called its master. The master confirms a write at once.',
      outcome: 'A second node, its replica, gets a copy afterwards.',
      explanation:
        'The picture shows the messages in order of time. n2 stores grey and answers OK without waiting for anybody. Only then does the copy reach n5. Redis says “master” where other databases say “leader” or “primary”. Its replica, n5, is a spare, which takes over if the master fails.',
      cards: { n2: { button: 'Write grey', prompt: 'You are the colour’s master.' } },
    },
    masters: {
      caption: 'Three masters each store a part of the data, and each has one replica.',
      outcome: 'Every read and write of the colour goes straight to its master, n2.',
      explanation: paragraphs(
        'Requests come from clients: programs that use the database. Here, each node’s machine also runs a client. A client that asks the wrong node is told which node to ask instead.',
        'The nodes are in two server rooms, and the replicas of n1 and n3 are not drawn. “No copy” means that a node stores other data than the colour. The masters, with their crowns, also watch each other. If one is cut off from the other two for 15 seconds, it stops serving, and the other two promote its replica to master. This is called a failover. When the old master returns, it becomes a replica, and replaces its own data with the new master’s.',
      ),
      say: 'A Redis node never forwards a request: it redirects the client with the error MOVED. Replicas have no vote.',
      cards: { n1: { button: 'Read', prompt: 'Your read goes to the colour’s master.' } },
    },
    question: {
      given: 'A master confirms alone. After 15 seconds of being cut off, it stops and is replaced.',
      explanation:
        'The partition will separate n2 from its replica and from the other masters. Later it heals, which means that the network works again. For each write, ask whether n2 has stopped yet, and whether the replica can hear about it.',
    },
    early: {
      caption: 'Five seconds into the partition, a client writes blue at n2.',
      outcome: 'n2 confirms blue at once, but the copy cannot reach its replica.',
      explanation:
        'The zigzag is the partition. n2 has not noticed it yet, and behaves as always. The writer has an OK, although blue exists on only one node.',
      say: 'Ask the student at n2 to read out the answer. Is that value safe?',
      cards: { n2: { button: 'Write blue after\u00a05\u00a0s', prompt: 'You are the colour’s master.' } },
    },
    election: {
      caption: 'After 15 seconds, n2 stops. Two of the three masters vote to promote its replica, n5.',
      explanation:
        'This is the failover. n1 and n3 are a majority of the masters, so they may replace n2. The picture’s “term”, which Redis calls the epoch, is a number that grows with each such vote, so that nodes can tell the newer master from the older. n5 takes over with the only value that it has: grey.',
      say: 'Only masters vote, so count masters, not nodes.',
    },
    late: {
      caption: 'After 30 seconds, a client writes orange at n2.',
      outcome: 'n2 has stopped serving, so orange is refused.',
      explanation:
        'n2 can reach no other master, so it assumes that it has been replaced. Stopping limits the damage to the first 15 seconds. But it also means that a running node refuses a request.',
      say: 'The literal error is CLUSTERDOWN.',
      cards: {
        n2: { button: 'Write orange after\u00a030\u00a0s', prompt: 'Your client can still reach you.' },
      },
    },
    failover: {
      caption: 'A client on n3’s machine reads. It cannot reach n2, and then finds the new master, n5.',
      outcome: 'n5 never received blue, and answers grey.',
      explanation:
        'This read is stale: it returns a value that a confirmed write has already replaced. The new master has no way of knowing that it has missed a write.',
      cards: { n3: { button: 'Read', prompt: 'Your side has a new master for the colour.' } },
    },
    heal: {
      caption: 'The partition heals. The old master becomes a replica, and copies the new master.',
      outcome: 'Grey overwrites the confirmed blue.',
      explanation:
        'There is no merge, and no error. n2 simply replaces its data, and with that the only copy of blue is gone.',
      cards: {
        n4: { button: 'Read', prompt: 'Everyone is connected again.' },
        n5: { button: 'Read', prompt: 'Everyone is connected again.' },
        n6: { button: 'Read', prompt: 'Everyone is connected again.' },
      },
    },
    result: {
      reason: 'Blue never reached the replica that took over. By the time of orange, n2 had stopped.',
      say: 'A CP system would not have lost blue, and an AP system would not have refused orange.',
    },
    asynchronous: {
      caption: 'Blue was confirmed while only one node had it.',
      explanation:
        'Replication means copying writes to other nodes. It is asynchronous if the master does not wait for that before it answers. Redis is fast mainly because it keeps its data in memory, and not waiting keeps its writes fast too. But that is also why a confirmed write can be lost.',
    },
    compare: {
      caption: 'Bots have repeated these requests and this partition on two other simulated databases.',
      outcome: 'Redis Cluster is neither consistent (CP) nor available (AP).',
      explanation:
        'The table has the results of those two runs, and of the one that you watched. The first database, etcd, confirms a write only once most of its nodes have it. So it confirms neither blue nor orange, and loses no confirmed write. In the second, every node answers alone, and conflicting values are kept side by side. It accepts both writes, but gives a stale read. Redis Cluster has both faults. During a partition, no database can guarantee both promises, and nothing forces it to guarantee even one.',
      say: 'The second database uses vector clocks.',
      faq: [
        {
          question: 'Why would anyone design it that way?',
          answer:
            'Not waiting for replicas makes writes very fast, and never merging keeps the data simple. For a cache, whose values can be fetched again, that is a good trade.',
          forStudents: true,
        },
      ],
      checks: {
        available: { label: 'Available', yes: 'Yes', no: 'Not served' },
        consistent: { label: 'Consistent', yes: 'Yes', no: 'Stale read' },
        durable: { label: 'Confirmed writes', yes: 'Kept', no: 'Lost' },
      },
    },
    timeouts: {
      caption:
        'Two clusters have timeouts of 3 s and 15 s. In both, the colour’s master is cut off for 12 s, and confirms blue after 1 s. Which cluster loses blue?',
      given: 'A master is replaced once it has been cut off for longer than the timeout.',
      options: { both: 'Both', short: 'Only with 3\u00a0s', long: 'Only with 15\u00a0s', neither: 'Neither' },
      explanation:
        'An operator wants to lose fewer writes, and shortens the wait before a failover, its timeout, from 15 seconds to 3. For each cluster, work out who is the master when the partition ends, and who then copies whom.',
      cards: { n2: { button: 'Write blue after\u00a01\u00a0s' } },
      say: 'Expect votes for 15 s, because a shorter timeout sounds safer.',
    },
    'still-lost': {
      caption:
        'Only the cluster with 3\u00a0s loses blue, as shown. With 15\u00a0s, the partition ends before any failover, and the master then sends blue to its replica.',
      explanation:
        'It is the failover that loses the write, not the partition. In a long partition, a shorter timeout loses fewer writes, because the master stops sooner. But short partitions now cause failovers too. Whatever the timeout, a write is unsafe while only the master has it.',
    },
    rooms: {
      caption:
        'Three masters have one replica each. How should they be placed, so that writes resume whichever server room is cut off?',
      given: 'Only masters vote, and a failover needs two of the three.',
      options: {
        'masters-together': 'Two rooms: all masters in one',
        'two-mixed': 'Two rooms: masters in both',
        'three-mixed': 'Three rooms: no replica with its own master',
        'three-pairs': 'Three rooms: each replica with its master',
      },
      checks: {
        served: { label: 'The worst room is cut off', yes: 'Writes resume', no: 'Writes not served' },
      },
      explanation:
        'The picture shows the first of the four plans. With two rooms, every replica is in the other room from its master. With three rooms, each has one master and one replica. For each plan, find the room whose loss is worst, and ask what is left.',
      say: 'Ask what the remaining nodes need besides a copy of all data.',
    },
    'three-rooms': {
      caption:
        'It takes three rooms, with each replica away from its master. The rooms that remain need both a majority of the masters and a copy of all data.',
      explanation:
        'With two rooms, one of them has at least two of the three masters. If that room is cut off, the other has a copy of everything, but too few votes to promote a replica. With three rooms, two masters always remain. They can replace the third, unless its replica was cut off with it.',
      say: 'The same holds for every system that needs a majority: two sites cannot survive the loss of either one.',
    },
    apply: {
      given: 'The masters n1 and n3 promote a replica that they can reach.',
      explanation:
        'The operator gives n2 a second replica, n8. Clients now use Redis’s WAIT command, and count a write as confirmed only when a replica has it too. Work out which nodes get blue, and which node is the master after the partition.',
      say: 'Ask whether two copies of a write are always enough.',
    },
    'wrong-replica': {
      caption:
        'n8 gets blue, so the write is confirmed. But the other masters can reach only n5, and promote it.',
      outcome: 'After the heal, n2 and n8 both copy n5. Blue is lost, although two nodes had it.',
      explanation:
        'Waiting helps only if the replica that has the write is the one that takes over. Redis promotes the best replica that the other masters can reach, even if it lacks writes. Waiting for both replicas would have told the client that blue was unsafe. But then no write could be confirmed while either replica is down.',
    },
    summary: {
      takeaway:
        'Redis Cluster can both lose confirmed writes and refuse new ones, so it is neither CP nor AP. In exchange, it is very fast.',
      explanation:
        'Not every database is CP or AP. Ask instead how many nodes have a write when it is confirmed, and what happens to that write in a failover.',
      faq: [
        {
          question: 'How do other databases avoid this loss?',
          answer:
            'They wait for more copies. If a majority of the nodes must have a write before it is confirmed, and a new master must be up to date with a majority, then no failover can lose it. “Write concern in MongoDB” shows a database that normally does so.',
          forStudents: true,
        },
      ],
    },
  },
  apply: {
    question:
      'A partition cuts off the master and one of its two replicas for 45 seconds. A client writes blue there at once, and waits for one replica. What happens to blue?',
    choices: ['It is never confirmed', 'It is confirmed and kept', 'It is confirmed, then lost'],
    explains:
      'The replica on the master’s side has blue, so the client is satisfied. But the other replica takes over without blue, and everybody copies it after the heal.',
  },
};
