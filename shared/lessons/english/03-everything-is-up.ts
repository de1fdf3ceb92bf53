import type { LessonWords } from '../../teaching/lesson.ts';

export const everythingIsUp: LessonWords = {
  title: 'All nodes run, and each request gets a quick reply. Can the service still be useless?',
  question:
    'Two services have five nodes each. In the first, all nodes run and reply at once, but a cut separates two of them from the other three. In the second, three nodes have crashed. We ask only nodes that run. Which service does more of what it is asked?',
  choices: [
    'The second, although only two of its nodes are left',
    'The first, because all of its nodes are running',
    'Both do the same, because each request gets a reply',
  ],
  decides:
    'The share of requests to running nodes that ended ok, compared between the two services. In the first service, group A refused each request within 50 milliseconds.',
  explains:
    'The first service needs three of five nodes for each request. The two nodes in A were running and replied at once, but their reply was “no”. The two nodes that were left of the second service did all that they were asked. In the CAP theorem, availability means that each running node does what it is asked. It does not mean that the nodes are running.',
  hint: 'The class plays the first service, and bots play the second one when you ask who was right. Have a student in group A read an answer aloud, and ask whether this person was served. Many texts call a service available when “every request gets a response”. Ask the class what is wrong with that sentence.',
  interview: 'All nodes of a service ran for the whole month. Was it available?',
  answer:
    'Nobody can tell from that. Count the requests that succeeded, because a node that runs may still refuse what it is asked.',
};
