import { defineMessages } from '#shared/text/define-messages.ts';

export const t = defineMessages({
  reserved: 'Conflict! The class will merge it together.',

  'aim.key-value': 'Make everyone read your colour',
  'aim.cart': 'Fill the shared cart',
  'aim.bank': 'Pay, then check the balances',
  'aim.seats': 'Book a seat of your own',
  'aim.stock': 'Buy before it sells out',
  'aim.feed': 'Make your likes count',
  'aim.chat': 'Get your message to everyone',
  'aim.lock': 'Take the lock, then print',
  'aim.configuration': 'Keep up with the settings',
  'aim.shop': 'Fill the basket, then buy',
  'aim.other': 'Write, then read it back',
});
