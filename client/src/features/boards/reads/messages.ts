import { defineMessages } from '#shared/text/define-messages.ts';

export const t = defineMessages({
  price: '€{price, number}',
  noPrice: 'None yet',
  milliseconds: '{ms, number} ms',
  seconds: '{seconds, number} s',
  'choice.own': 'Own copy',
  'choice.majority': 'Majority',
  'stage.healthy': 'Healthy network',
  'stage.cut': 'Network cut',
  'stage.crashes': 'Nodes down',
  'predict.headline': 'What will the smaller side be told?',
  'predict.detail': 'The network will be cut, and the bidding continues on the side with the majority.',
  'prediction.fresh-fresh': 'Both buttons: the current price',
  'prediction.stale-stale': 'Both buttons: an old price',
  'prediction.stale-error': 'Own copy: an old price. Majority: not served',
  'prediction.error-error': 'Both buttons: not served',
  predicted: 'The class predicted',
  'predicted.alone': 'You predicted',
  'column.fresh': 'Fresh',
  'column.stale': 'Stale',
  'column.errors': 'Not served',
  'column.median': 'Typical wait',
  'column.longest': 'Longest wait',
  'column.told': 'Told',
  'column.truth': 'True',
  'column.wait': 'Wait',
  'verdict.fresh': 'fresh',
  'verdict.stale': 'stale',
  'verdict.lagging': 'briefly outdated',
  'verdict.cutOff': 'stale, cut off',
  'verdict.error': 'not served',
  'verdict.waited': 'waited until the heal',
  'result.harm':
    'Own copy: {stale, plural, one {# stale answer} other {# stale answers}}. Majority: {errors, number} not served.',
  'result.unserved':
    'Own copy: {stale, plural, one {# stale answer} other {# stale answers}}. Majority: {errors, number} not served during the partition.',
  'result.control':
    'Without faults, the same reads gave {stale, plural, one {# stale answer} other {# stale answers}}, with {errors, number} not served.',
  'result.noControl': 'The replay without faults failed, so the cause is unchecked.',
  'result.noReads': 'Nobody read during the partition',
  'result.noHarm': 'The partition did no harm that these reads show',
  'result.untested':
    'The test needs reads at a node that is cut off from the majority while the price rises.',
  'result.lagging':
    'A copy that lags by less than 1.5 seconds does not count as harmed. The test needs later reads at a node that is cut off.',
  'term.both': 'Availability or consistency',
  'term.stale': 'Stale reads',
  'term.errors': 'Unavailable',
  'own.noReads': 'You sent no read during the partition',
  'own.fresh': 'During the partition, all your answers were fresh',
  'own.lagging': 'During the partition, your answers were at most briefly outdated',
  'own.unserved':
    'During the partition, you got {stale, plural, one {# stale answer} other {# stale answers}}, and {errors, plural, one {# read was} other {# reads were}} not served',
  'own.right': 'Your prediction was right.',
  'own.wrong': 'You predicted something else.',
  wholeClass: 'The whole class',
  'wholeClass.alone': 'You and the bots together',
  takeaway:
    'Your own copy answers at once, but may be stale. In this database, etcd, a read that checks with a majority is never stale. But it is slower, and a node that is cut off is not served before the heal.',
  'story.setting':
    'The class followed the rising price in an auction. For each read, a student asked their own copy or a majority.',
  'story.setting.alone':
    'You followed the rising price in an auction. For each read, you asked your own copy or a majority.',
  'own.crashes': 'A crash cost you a fresh answer',
});
