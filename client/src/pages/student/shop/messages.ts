import { defineMessages } from '#shared/text/define-messages.ts';

/** The shop on a phone. */
export const t = defineMessages({
  lobby: 'Get ready to design a shop',
  'lobby.text': 'Your phone is one of its servers, and you are a customer.',
  'lobby.text.alone': 'Your node is one of its servers, and you are a customer.',
  'design.missing': 'Choose for {count, plural, one {# more feature} other {# more features}}.',
  'design.sending': 'Sending…',
  'design.sent': 'Your design is in. The majority’s choices become the class’s shop.',
  'design.sent.alone': 'Your design is in.',
  'heading.open':
    'Class’s shop: {left, plural, =0 {errands sent} one {# errand left} other {# errands left}}',
  'heading.open.alone':
    'Your shop: {left, plural, =0 {errands sent} one {# errand left} other {# errands left}}',
  'heading.closed': 'Your receipt is coming',
  'errand.price': 'The lamp’s price',
  'errand.review': 'Rate the lamp',
  'errand.stock': 'Reserve one item',
  'errand.card': 'Gift card: {coins} coins{count, plural, =0 {} other {, shared with {partners}}}',
  'button.price': 'Check the price',
  'button.card': 'Buy songs for {coins} coins',
  stars: '{stars, plural, one {# star} other {# stars}}',
  retry: 'Retry',
  'blocked.some': 'CP errands are not served. AP errands work.',
  'blocked.all': 'All errands are CP, so none is served.',
  inside: 'Your node runs two databases: etcd for CP features, and last write wins for AP features.',
});
