import { defineMessages } from '#shared/text/define-messages.ts';

export const t = defineMessages({
  rule: '<b>Consistency:</b> every read returns the latest write, as a single copy would. A request takes effect within its bar; one with an error need not. <b>Availability:</b> every request to a running node eventually succeeds.',
  ruleWithoutPicture:
    '<b>Consistency:</b> every read returns the latest write, as a single copy would. A request takes effect at some moment between its start and its end. One that gets an error or goes unanswered need not take effect. <b>Availability:</b> every request to a running node eventually succeeds.',
  question: 'Which promises are broken, and where?',
  hint: 'Tap each broken promise, and the requests that break it. For consistency, that is only the first wrong read.',
  hintWithoutPicture:
    'Choose each broken promise, and the requests that break it. For consistency, that is only the first wrong read.',
  'item.consistency': 'Breaks consistency',
  'item.availability': 'Breaks availability',
  'item.request': 'Request {number}',
  'item.withRequests': '{promise} ({count, plural, one {request} other {requests}} {requests})',
  none: 'Keeps both',
  'action.write': 'write',
  'action.read': 'read',
  'result.ok': 'OK',
  'result.error': 'error',
  'result.none': 'never answers',
  'headline.consistent': 'This run keeps consistency.',
  'headline.available': 'This run keeps availability.',
  'headline.unavailable': 'This run breaks availability.',
  'headline.failed': 'Request {request} breaks availability.',
  'headline.stale': 'Request {request} breaks consistency.',
  'headline.harmless': 'Request {request} breaks no promise.',
  consistent: 'A single copy gives the same answers if the requests take effect in the order {order}.',
  available: 'Every request to a running node succeeded.',
  lucky:
    'The run keeps both promises by luck: no read needed a value from the other side. The CAP theorem says that no database can guarantee both in every run.',
  unavailable:
    '{count, plural, one {Request {requests} went to a running node} other {Requests {requests} went to running nodes}}, and did not succeed.',
  down: '{node} is down, and availability covers only running nodes.',
  error: '{node} is running, but returned an error. An error is not a success.',
  unanswered: '{node} is running, but never answers.',
  confirmed: '{node} confirmed this write. Only a read can show a wrong value.',
  'stale.write': 'Request {newer} wrote {other}, and ended before request {request} began.',
  'stale.read': 'Request {newer} read {other}, and ended before request {request} began.',
  'stale.first': 'By then, {other} had replaced the first value, {value}.',
  'stale.older': 'By then, {other} had replaced {value}, the value of the earlier request {older}.',
  'fits.first': 'A single copy can still hold the first value, {value}.',
  'fits.order': 'A single copy returns {value} if the requests take effect in the order {order}.',
  'fits.without': 'That leaves out request {without}, which is already wrong.',
  'doubt.unanswered': 'Write {write} is never answered, but it can still take effect.',
  'doubt.unfinished': 'Write {write} can take effect before it ends.',
  'doubt.pending': 'Write {write} has not ended, so it need not have taken effect yet.',
  'doubt.failed': 'Write {write} got an error, so it need not take effect.',
  'caption.moments':
    'Each dot is a moment at which a request could take effect. The strip below shows what a single copy then holds.',
  'caption.consistent': 'Every read that succeeded matches the strip, so this run keeps consistency.',
  'caption.stale':
    'Request {request} returned {value}, but the strip is never {value} during its bar. No other choice of dots helps, so this run breaks consistency.',
  'example.rows':
    'The zigzag is a network partition: no message crosses it during the run. Each row is a client’s request to one node. Its bar shows when it ran, and its result is on the right.',
  'example.stale':
    'Request 2 wrote blue, and ended before request 4 began. A single copy would return blue, but request 4 got red. That breaks consistency. Request 1 breaks nothing, because it came before the write.',
  'example.error':
    'Request 5 went to a running node, and got an error. That breaks availability. So the answer has both promises, and requests 4 and 5. A further wrong read would not be part of it: only the first counts.',
  'example.down': 'n1 is down. Availability covers only running nodes, so request 2 breaks no promise.',
  'example.smallerSide':
    'n3 is running, so it must serve its clients, even on the smaller side. Its error in request 3 breaks availability.',
  'example.noWrongValue':
    'An error is not a wrong value. Both reads that succeeded return the latest write, so consistency is kept.',
  'example.slowWrite':
    'Request 1 is a slow write. It may take effect at any moment in its bar, such as between requests 2 and 3.',
  'example.order':
    'Then a single copy returns red to request 2, and blue to requests 3 and 4. A read of red after request 3 would be wrong, because a single copy cannot go back.',
  'example.keepsBoth':
    'Every request also succeeded, so this run keeps both promises. The CAP theorem says only that no database can guarantee both in every run.',
  'example.unanswered':
    'n1 is running, but never answers request 1. That breaks availability. The bar has no end, so the write may take effect at any later moment, or never.',
  'example.tookEffect':
    'Request 2 may still return red. Request 3 returns blue, so by then the write has taken effect.',
  'example.noWayBack': 'A single copy cannot go back to red after that, so request 4 breaks consistency.',
});
