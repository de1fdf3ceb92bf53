import type { LessonWords } from '../../teaching/lesson.ts';

export const sixApDatabases: LessonWords = {
  title: 'Some databases accept writes on both sides of a cut. Do they keep both?',
  question:
    'A table in DynamoDB has a copy in each of two regions of the world. We cut all links between the regions. Somebody in one region writes blue, and a little later somebody in the other region writes green. What is in the table after the links are healed?',
  choices: [
    'Blue and green, because the two are in conflict',
    'Only green, and nobody is told about blue',
    'Only blue, because it was written first',
  ],
  decides:
    'The values that the nodes have at the end. In DynamoDB only green was left, and so it was in Cassandra and in Riak. In CouchDB, in Dynamo, and in Riak with the setting allowMult, both values were there.',
  explains:
    'DynamoDB compares the times of the two writes, keeps the later one and tells nobody. Its name comes from Dynamo, an older system that keeps both values and lets the reader decide. All of these databases are called AP, because they accept writes on both sides of a cut. That word does not say what happens to these writes afterwards. How a system chooses between them is called its conflict resolution.',
  hint: 'Give each team one of the databases, and let it say first what it expects. The class plays DynamoDB. For the others, press “What if …” in the replay and choose the system. Students often mix up Dynamo and DynamoDB. CouchDB keeps both values but shows only one of them when somebody reads. Ask who would ever look for the other.',
  interview: 'Two regions write the same row of a DynamoDB table at about the same time. What happens?',
  answer: 'The later write stays, and the other one is lost without a message.',
};
