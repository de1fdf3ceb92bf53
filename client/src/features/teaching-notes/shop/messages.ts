import { defineMessages } from '#shared/text/define-messages.ts';

/** A teacher’s notes for the shop. They are read aloud, so they should sound like speech. */
export const t = defineMessages({
  'design.say':
    'You are building an online shop, and its network will fail. Choose a design for each feature. CP stays consistent: here, it asks a majority, and gives an error if it cannot reach one. AP stays available: it answers from its own copy, which may be out of date.',
  'design.ask': 'Which would you rather explain to a customer: an error, or a wrong answer?',
  'design.answer':
    'It depends on what each costs and how often it happens, so it can differ from feature to feature. Leave that open for now.',
  'design.then':
    'Open the shop when most have chosen. The class’s vote decides each feature, and designs earn no marks.',
  'design.then.overrule': 'For the most striking result, overrule the design and make stock AP.',

  'warmUp.say': 'Now you are the customers. You have four errands, one for each feature. Try one or two.',
  'warmUp.ask': 'Can you feel any difference between CP and AP?',
  'warmUp.answer':
    'Hardly, because the network is healthy. CP takes a little longer, but the real difference shows only in a partition.',
  'warmUp.ap.ask': 'Every feature of our shop is AP. Why do the answers come at once?',
  'warmUp.ap.answer': 'Each node answers from its own copy, and does not wait for any other node.',
  'warmUp.cp.ask': 'Every feature of our shop is CP. Why does each answer take a moment?',
  'warmUp.cp.answer':
    'Each request is first checked with a majority of the nodes, and those messages take time.',

  'cut.say':
    'The shelves and gift cards are full again. Run all four errands, and remember what you are told.',
  'cut.ask': 'Somebody from each side: what does the lamp cost?',
  'cut.answer.ap':
    'The price drops to €15 on one side. Prices are AP, so the other side still shows €20, with no sign that it is out of date.',
  'cut.answer.cp':
    'The price drops to €15 on the side with a majority. Prices are CP, so the other side gets an error instead of the old price.',
  'cut.then':
    'Give everybody time for all four errands. The large button offers the heal after 10 seconds without a new errand, because a CP request can wait that long before it times out.',
  'cut.then.ap': 'Give everybody time for all four errands, and then heal the network.',

  'heal.ask': 'Hands up if you reserved an item, or paid with a gift card. Will the shop keep its word?',
  'heal.answer':
    'A CP feature will. An AP feature may have promised the same item, or the same coins, on both sides. Let the result show it.',

  'result.say':
    'Your phone shows a receipt: what you were told, and what was true. Who has a red line? Read it out.',
  'result.say.unharmed': 'Your phone shows a receipt: what you were told, and what was true.',
  'both.ask': 'Which was worse: an error, or a wrong answer?',
  'both.answer':
    'It depends on the feature. You notice an error at once, and can try again later. You notice a wrong answer only after you have relied on it.',
  'inconsistent.ask': 'Could your node have known that its copy was out of date?',
  'inconsistent.answer':
    'No. An AP feature answers from its own copy, and does not wait to hear from anybody.',
  'unavailable.ask': 'Your node had a copy of the data. Why did it not serve you?',
  'unavailable.answer':
    'A CP feature answers only if it can check with a majority. Otherwise, another customer might just have bought the same item.',
  'unharmed.private':
    'The cut did no harm in this run. CP and AP differ most when both sides run all four errands during the cut.',

  'compare.say':
    'The same errands ran again with CP and AP swapped, and each kind of harm has a price. Your phone shows what your own design would have cost.',
  'compare.ask': 'Which features should be CP?',
  'compare.answer':
    'Those in which the wrong answers cost more in total than the errors. Multiply each cost by how often it happens: a few expensive wrong answers can cost less than many errors. In most shops, CP wins for stock and gift cards. An old price or a late review is cheap.',
  'compare.unusual':
    'In this run, the cheapest design is not the usual one. With few errands or an unusual cut, a risk may never come true. Go by the wall’s numbers.',
  'compare.then': 'Change one cost, and see whether the best design changes.',
  'costs.say': 'The errands and the partition are the same as before. Only the costs have changed.',
  'costs.say.late':
    'Suppose that an oversold item is only delivered late, which costs us much less. The errands and the partition stay the same.',
  'costs.ask': 'Who should choose between CP and AP: the engineers, or the business?',
  'costs.answer':
    'Both together. The engineers know what can go wrong, and the business knows what it costs. When the costs change, the best design can change too.',
  'costs.private': 'The costs are invented, so let the class argue about them. You can edit any of them.',

  'soldOut.question': 'Does “sold out” mean that the shop is unavailable?',
  'soldOut.answer': 'No. “Sold out” is a correct answer. Unavailable means an error, or no answer.',
  'healthy.question': 'Is AP safe while there is no partition?',
  'healthy.answer':
    'Not entirely. Two nodes can sell the last item at the same moment, before either hears from the other. A partition only makes that much more likely.',
  'repair.question': 'Doesn’t the heal repair everything?',
  'repair.answer':
    'The copies agree again. But an item that was sold twice still exists only once, so somebody must apologise.',
  'allCp.question': 'Why not make everything CP, to be safe?',
  'allCp.answer':
    'Then a side without a majority cannot even show a price. Customers who are not served cost money too.',
  'mixed.question': 'Is a shop that mixes both designs CP or AP?',
  'mixed.answer':
    'As a whole, it is neither. Each feature makes its own choice. A checkout that needs a CP step and an AP step can fail because of the first, and be out of date because of the second.',
});
