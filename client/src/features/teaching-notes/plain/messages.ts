import { defineMessages } from '#shared/text/define-messages.ts';

/** A teacher’s notes for free play, on any system. They are read aloud, so they should sound like speech. */
export const t = defineMessages({
  'warmUp.say':
    'Your phone is one node of this database. Send a write, and then a read. Watch how the change reaches the other nodes.',
  'warmUp.private':
    'To test the system, cut the network, write on one side, and then read the same data on the other side. That read either is not served, or misses the write.',
  'warmUp.private.levels':
    'To show a stale read, write a value, cut the network, and write another value on the larger side only. Then have a student on the smaller side press Read. Choose a node that has a copy, because any other may time out.',
  'stale.then.levels':
    'Do not write on that side yet. Have the reader open “Inside your node”, set “Consistency level” to QUORUM, and read again. That read is served only if their side has most of the copies.',

  'predict.say': 'Read the rule on the wall, and vote on your own. Then we will try it.',
  'predict.then': 'Wait until most have answered, and let somebody defend their answer.',

  'cut.say': 'Write something, and then read it. Hold up your phone, and compare it with the other side.',
  'cut.say.levels': 'Only one side writes for now. Then the other side reads. Will it see that write?',
  'cut.say.other': 'Write something, and then read it. Does your phone agree with the others?',
  'cut.ask': 'Can your node know what the other side has just written?',
  'cut.answer':
    'No, because no message gets through. So either one side must leave requests unserved, or the two sides risk contradicting each other.',

  'heal.ask': 'Can you trust what your phone told you?',
  'heal.answer': 'Only if this system keeps consistency during a partition. Let the result show it.',

  'result.say': 'Look at your phone. It shows what you were told, and what was true.',
  'both.ask': 'This system gave up both consistency and availability. Does the CAP theorem allow that?',
  'both.answer':
    'Yes. The theorem says that a system cannot guarantee both during a partition. It does not promise that a system keeps either.',
  'lost.ask': 'A write was confirmed, and then lost. How could that happen?',
  'lost.answer':
    'It was confirmed before the nodes beyond the cut knew of it. When the copies met again, the system kept a version that did not include it.',
  'stale.ask': 'A read missed a write that had already been confirmed. Why?',
  'stale.answer':
    'The copies that answered had not received the write, and the system did not wait for the others. That is a stale read: the system stayed available, and gave up consistency.',
  'conflict.ask': 'The system kept several versions. So was it consistent?',
  'conflict.answer':
    'No. A single copy would never hold two values at once. The system has only noticed the conflict, and somebody must still settle it.',
  'unavailable.ask':
    'Why did the system leave requests unserved, instead of answering from the copy that it had?',
  'unavailable.answer':
    'Those requests needed nodes that were out of reach. Without them, an answer might have been out of date, or a write might have contradicted another.',
  'untested.ask': 'Nothing went wrong because of a partition. Has this system beaten the CAP theorem?',
  'untested.answer':
    'No. These requests did not force it to choose. For that, one side must write during a partition, and the other side must then read the same data.',

  'reply.both':
    'Both sides can confirm writes only if neither needs a node on the other side. Here a write did need such a node, and no message got through.',
  'reply.neither':
    'A partition does not stop every node. A side can go on if it still reaches all the nodes that its writes need.',

  'merge.say': 'The copies hold several versions. Choose on your phone what we should keep.',
  'merge.ask': 'Could a rule have known what each writer wanted?',
  'merge.answer':
    'Only if the rule knows what the data means. Keeping every item of two carts sounds safe, but it brings back an item that somebody has removed.',

  'compare.say': 'The same requests and faults run on other systems.',
  'compare.ask': 'Which of these systems would you choose for this application, and why?',
  'compare.answer':
    'There is no single right answer. Choose consistency where wrong answers cost more than errors, and availability elsewhere. Count how often each happens, too.',

  'staleRead.question': 'What is a stale read?',
  'staleRead.answer':
    'It is a read that misses a write, although that write was confirmed before the read began.',
  'hint.question': 'What is a hint?',
  'hint.answer':
    'It is a write that a node keeps for a copy that it cannot reach. The node delivers the hint once that copy is in reach again.',
  'level.question': 'What is a consistency level?',
  'level.answer':
    'It says how many copies must answer a request. ONE or LOCAL_ONE needs a single copy, QUORUM a majority of the copies, and ALL every copy. If writes and reads both use QUORUM, each read reaches a copy that has the latest confirmed write.',
});
