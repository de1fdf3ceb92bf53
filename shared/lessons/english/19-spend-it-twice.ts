import type { LessonWords } from '../../teaching/lesson.ts';

export const spendItTwice: LessonWords = {
  title: 'A bank is cut in two, and both sides know the same account. How much can its owner spend?',
  question:
    'Alice, Bob and Carol have 100 each. We cut their bank in two. On one side Alice sends 50 to Bob, twice. On the other side she sends 50 to Carol, twice. Each side looks only at its own copy of her account. How much is paid, and how much money is there in the end?',
  choices: [
    '100 is paid, and there is still 300',
    '200 is paid, and there is still 300: Alice owes 100',
    'Nothing is paid, and there is still 300',
    '200 is paid, and there is more than 300',
  ],
  decides:
    'The outcomes of the four payments, and the sum of the three accounts after the links were healed. All four ended ok, and there was money that nobody had paid in.',
  explains:
    'On each side the account of Alice said 100, so each side let her pay 100. After the links were healed, both sides agreed that she has nothing left. But Bob and Carol kept what they had got. The bank had made 100 out of nothing. To pay twice with the same money is called double spending.',
  hint: 'Ask the students who made the payments whether they did anything wrong. In etcd the two payments on the smaller side fail, and those on the larger side succeed. Some real cash machines pay out even when they cannot reach the bank, up to a limit. Which limit would the class choose?',
  interview: 'Should a bank accept payments during a partition?',
  answer:
    'Compare the cost of a refused payment with the cost of one that is paid twice. For a small amount the answer may be another one than for a large amount.',
};
