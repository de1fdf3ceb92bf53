import type { LessonWords } from '#shared/teaching/lesson.ts';
import { paragraphs } from '../paragraphs.ts';

export const replication: LessonWords = {
  title: 'Replication',
  question:
    'The primary n1 is cut off, confirms green, and crashes. After a failover, it rejoins with all its data. What do the copies hold in the end?',
  choices: ['All green', 'All blue', 'All orange', 'Different colours'],
  headline: 'All copies hold blue: green was confirmed, and is lost.',
  term: {
    name: 'Asynchronous replication',
    definition: 'The primary confirms a write without waiting for backups.',
  },
  labels: { ada: 'Ada', ben: 'Ben', cleo: 'Cleo' },
  runs: {
    main: 'The primary confirms at once',
    'crash-0': 'Two crashes, waiting for no backup',
    'crash-1': 'Two crashes, waiting for one backup',
    'crash-2': 'Two crashes, waiting for two backups',
    'crash-3': 'Two crashes, waiting for three backups',
    'crash-4': 'Two crashes, waiting for four backups',
    'down-0': 'Two backups down, waiting for none',
    'down-1': 'Two backups down, waiting for one',
    'down-2': 'Two backups down, waiting for two',
    'down-3': 'Two backups down, waiting for three',
    'down-4': 'Two backups down, waiting for four',
    'any-node': 'Reads go to any node',
    'one-backup': 'The primary waits for one backup',
    'same-backup': 'Reads go to the same backup',
    pause: 'Two seconds between reads',
    'own-write': 'Ada reads after her write',
    reply: 'Every node accepts writes',
  },
  decides: 'The three copies at the end, after n1 has rejoined as a backup.',
  explains:
    'Green reached no backup. Of the two backups, n2 had more writes, so it became the primary, with blue. When n1 came back and heard of n2, it became a backup, and replaced its own green with the new primary’s blue. The client who wrote green had been told that the write succeeded, and is never told that it is gone.',
  hint: 'Ask which node knows about green when the backups choose a new primary, and whose data counts afterwards.',
  interview:
    'What can asynchronous replication lose, and what do read-your-writes, monotonic reads, monotonic writes and writes follow reads add?',
  answer:
    'A failover loses the confirmed writes that had not reached the new primary. Waiting for k backups lets a write survive k crashes, but costs time, and stops writes when fewer than k are reachable. With read-your-writes and monotonic reads, a client’s reads miss nothing that it has written or read. With monotonic writes and writes follow reads, its writes take effect everywhere after all that it has written or read.',
  slides: {
    lobby: {
      explanation: paragraphs(
        'A database on one machine stops when that machine fails. So we keep copies of the data on several nodes, which is called replication. In the most common design, one node, the primary, accepts all writes and sends them to the others, its backups. The backups can answer reads, and one of them takes over if the primary crashes.',
        'Copying takes time. You will work out what a crash can lose in that time, how long the primary should wait, and what readers of a backup can see.',
      ),
      say: 'Primary and backup are also called leader and follower, or source and replica.',
    },
    copies: {
      caption:
        'The primary, n1, confirms each write at once. Then its “commit” message tells the backups, n2 and n3, to store the write.',
      outcome: 'The link to n3 fails, so n3 misses blue. It still answers reads, with a stale orange.',
      explanation: paragraphs(
        'The database stores one value, a colour. Each node has a line, with the colour that its copy holds, and each arrow is a message that tells a backup to commit a write: to apply it to its copy.',
        'Orange reached both backups. Blue reached only n2, but n1 had already told the writer that it succeeded. How far a backup is behind its primary is called its replication lag. A broken link, a slow network or a busy backup can all cause it.',
      ),
      say: 'Ask the student at n1 whether their phone says that n3 has missed blue. It only says that the write succeeded.',
      cards: {
        n1: { button: 'Write', prompt: 'You are the primary. You write orange, and later blue.' },
        n2: { button: 'Read', prompt: 'You are a backup. What does your copy hold?' },
        n3: { button: 'Read', prompt: 'You are a backup. What does your copy hold?' },
      },
    },
    question: {
      given: 'In a failover, the backup with the most writes becomes the primary. Backups copy the primary.',
      explanation:
        'The crown marks the primary. When the backups stop hearing from it, they choose a new one, which is called a failover. Later, all links work again, and n1 restarts with everything that it had stored. Nobody writes after green.',
      say: 'Expect votes for green: it is the newest write, it was confirmed, and it is safe on a disk.',
    },
    failover: {
      caption:
        'n1 confirms green, and crashes before any backup has it. n3 votes for n2, which takes over. n1 restarts, and still thinks it is the primary.',
      outcome: 'Then n1 hears of n2, becomes a backup, and copies blue over green.',
      explanation:
        'The backups wait a few seconds for n1, and then choose n2, because it has blue and n3 does not. Neither has ever heard of green. n1 restarts in its old role, and steps down as soon as it hears of n2. By then, n2 could have accepted other writes, so n2’s data is what counts. The picture leaves out n3, which copies n2 too.',
      say: 'Ask the student at n1 what their write was told, and what their copy holds now.',
      cards: { n1: { button: 'Write green', prompt: 'You are still the primary. Change the colour again.' } },
      faq: [
        {
          question: 'Why not keep green when n1 returns?',
          answer:
            'Clients have used the new primary in the meantime, and have acted on data without green. If green sold a seat, n2 may have sold that seat again. Somebody would have to merge the two by hand.',
          forStudents: true,
        },
      ],
    },
    result: {
      reason: 'Only n1 had green. The failover chose n2, and n1 then had to copy n2.',
      say: 'PostgreSQL and MySQL both replicate asynchronously by default, and both manuals warn of this loss.',
    },
    wait: {
      caption: 'For how many of its four backups should a primary wait before it confirms a write?',
      given:
        'Confirmed writes must survive any two crashes. Writes must also succeed while two backups are down.',
      options: {
        'wait-0': 'None',
        'wait-1': 'One',
        'wait-2': 'Two',
        'wait-3': 'Three',
        'wait-4': 'All four',
      },
      checks: {
        kept: { label: 'The primary and a backup crash', yes: 'Write kept', no: 'Write lost' },
        served: { label: 'Two backups are down', yes: 'Write confirmed', no: 'Write refused' },
      },
      explanation:
        'To lose fewer writes, the primary can copy first and confirm afterwards. It sends each write to all backups, and waits until some number of them have stored it. If too few answer, this primary reports an error. The other backups may not get the write in time. As before, a failover chooses the running backup with the most writes.',
      say: 'Ask students to think of the worst two nodes that could crash.',
    },
    'wait-answer': {
      caption:
        'Wait for two. Three nodes then have the write, so two crashes cannot lose it. Waiting for only some backups is called semi-synchronous replication.',
      explanation: paragraphs(
        'The test of two crashes takes the worst case: a partition keeps the write from every backup that the primary does not wait for. If the primary waits for only one backup, those two nodes can crash, and take the write with them. If it waits for three or four, it cannot confirm anything while only two are running.',
        'Waiting for all backups is called synchronous replication. Whether the primary waits for some or for all, every write now takes at least one round trip to a backup.',
      ),
      say: 'The primary and two backups are three of five nodes: a majority, for which etcd also waits.',
      faq: [
        {
          question: 'Do real databases fail a write when too few backups answer?',
          answer:
            'Not all do. With semisynchronous replication, MySQL by default waits ten seconds. Then it confirms the write anyway, and becomes asynchronous, so a crash can lose writes again. PostgreSQL keeps the client waiting. It speaks of synchronous replication whenever the primary waits for at least one backup.',
          forStudents: true,
        },
      ],
    },
    'back-in-time': {
      caption: 'With the link down, which rule keeps Ben’s reads from going back in time?',
      given: 'Ben reads n3, n1 and n3 again. A lag can last any time.',
      options: {
        'one-backup': 'The primary waits for one backup',
        'same-backup': 'Ben always reads the same backup',
        pause: 'Ben waits 2 s between reads',
      },
      checks: { monotonic: { label: 'Ben’s reads', yes: 'Never go back', no: 'Go back to orange' } },
      explanation:
        'To spread the load, Ben’s app sends each read to any node. He has his own link to every node, so each read is drawn at the node that answers it. The backup n3 has missed blue. So Ben sees orange, then blue from the primary, and then orange again, as if the write had been undone. The second backup is not drawn. Ben can accept stale values, as long as he never gets an older one after a newer one.',
      say: 'Ask who has seen a comment appear, and vanish again after a reload.',
    },
    'monotonic-reads': {
      caption:
        'Stay with one backup. It may be stale, but it never goes back. A promise to one client is a session guarantee, and this one is called monotonic reads.',
      explanation: paragraphs(
        'A backup applies the primary’s writes in order, so its copy only moves forwards. Ben then reads orange three times: stale, but never older than before.',
        'It does not help if the primary waits for a backup, because Ben may read a different one. A pause does not help either, because the lag can be longer than any pause.',
      ),
      say: 'Ask what happens when Ben’s backup crashes. He must move to another node, which may be further behind.',
      faq: [
        {
          question: 'Does this still hold after a failover?',
          answer:
            'Not always. If a failover loses a write that Ben’s backup already had, that backup must drop the write too.',
          forStudents: true,
        },
      ],
    },
    'own-write': {
      caption:
        'Ada writes blue to the primary. A broken link stops the copying to n3 for 5 s. What does Ada read after 1, 4 and 7 s?',
      given: 'For 3 s after a write, Ada reads from the primary, and after that from n3.',
      options: {
        'blue-blue-blue': 'Blue, blue, blue',
        'blue-orange-blue': 'Blue, orange, blue',
        'blue-orange-orange': 'Blue, orange, orange',
        'orange-orange-blue': 'Orange, orange, blue',
      },
      explanation:
        'Ada wants to see her own changes, although her backup may lag. Like Ben, she reaches every node directly. The primary confirms her write at once. For each of her three reads, work out which node answers, and what it holds by then.',
      say: 'Suggest a line from 0 to 7 seconds, with marks at 3 and at 5.',
    },
    'read-your-writes': {
      caption:
        'Ada’s second read misses her own write, because n3 gets blue only after 5 s. The session guarantee that forbids this is called read-your-writes.',
      explanation: paragraphs(
        'All four requests are Ada’s, and each is drawn at the node that answers it. After 1 second, the primary answers blue. After 4, Ada is back at her backup, which still holds orange. That read also goes back in time, so it breaks monotonic reads too. After 7, her backup has caught up.',
        'Reading only her backup would be no cure: she would miss her own write twice. And any fixed time at the primary can be too short.',
      ),
      say: 'Ask what Ada does when her change seems to be gone. She probably makes it again.',
      faq: [
        {
          question: 'How can a database keep both promises?',
          answer:
            'The primary numbers its writes, and Ada’s app remembers the highest number that she has written or seen. A backup answers her only once it has that write. Until then, she waits or asks the primary.',
          forStudents: true,
        },
      ],
    },
    'writes-follow-reads': {
      caption:
        'With several primaries, Ben’s reply can overtake the question that he has read. Cleo sees only the reply.',
      outcome: 'The session guarantee that forbids this is called “writes follow reads”.',
      explanation: paragraphs(
        'A single primary puts all writes into one order, and every backup applies them in that order. In this other database, Ada, Ben and Cleo each write to a node of their own. Ada’s question is slow to reach Cleo’s node, and Ben’s reply gets there first.',
        'To prevent that, Ben’s write must carry a list of the writes that he had read. Cleo’s node then holds the reply back until it has the question.',
      ),
      cards: { ada: { button: 'Ask “Lunch?”' } },
      say: 'Ask whether Cleo has missed a write of her own, or gone back in time. She has done neither, so the first two guarantees are kept.',
    },
    'four-guarantees': {
      caption: 'There are four session guarantees.',
      body: paragraphs(
        'Read-your-writes: my reads see what I have written.',
        'Monotonic reads: my reads see what I have read before.',
        'Monotonic writes: whoever sees my write also sees what I had written before.',
        'Writes follow reads: whoever sees my write also sees what I had read before.',
      ),
      explanation:
        'Each guarantee orders two requests of one client: an earlier read or write, and a later read or write. That makes four pairs. To “see” a write is to get its value, or one that has replaced it. To find the broken guarantee, look for the client whose two requests took effect in the wrong order.',
      say: 'Draw a table of two by two: the earlier request is a read or a write, and so is the later one.',
    },
    apply: {
      given: 'Ada and Ben each use a node of their own.',
      explanation:
        'Each session guarantee is about two requests of one client. Ask whose two requests seem to have changed places, and whether each of them is a read or a write.',
      say: 'Expect votes for monotonic reads, because it is Ben who is surprised.',
    },
    'monotonic-writes': {
      caption: 'Ada’s second write reached Ben’s node before her first.',
      outcome: 'That breaks monotonic writes, and none of the other three.',
      explanation:
        'Ben is the one who notices, but it is Ada’s two writes that have changed places. Ben had never read the photo, so his reads did not go back in time. He wrote nothing, and Ada read nothing, so the other two guarantees have nothing to protect. To keep monotonic writes, number each client’s writes, and have every node apply them in that order.',
      say: 'Ask what would have to happen for Ben’s reads to break monotonic reads. He would have to see the photo, and then miss it.',
    },
    summary: {
      takeaway:
        'Backups lag. So a failover can lose confirmed writes, unless the primary waits. And readers can miss their own writes, or go back in time.',
      explanation:
        'Replication leaves two decisions. For writes: how many backups must have a write before it is confirmed? Waiting for more loses less, but makes writes slower and easier to block. For reads: which copies may answer? The four session guarantees each keep one client’s requests in order: read-your-writes, monotonic reads, monotonic writes and writes follow reads. Other clients may still see older values.',
      say: '“One leader, several or none” continues with other designs, and “Weaker promises” with guarantees that cover several clients.',
    },
  },
  apply: {
    question:
      'Ada saves a photo, and then a post about it. Ben reads the post, but then finds no photo. Which session guarantee is broken?',
    choices: ['Read-your-writes', 'Monotonic reads', 'Monotonic writes', 'Writes follow reads'],
    explains:
      'Ben sees Ada’s second write without her first, which monotonic writes forbids. He had never read the photo, so his own reads did not go back in time.',
  },
};
