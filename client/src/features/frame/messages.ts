import { defineMessages } from '#shared/text/define-messages.ts';

/** How to join, as the projector shows it. */
export const t = defineMessages({
  joinAt: 'Join at',
  returnAt: 'Already joined? Return at',
  locked: 'Class locked',
  newAddress: 'New address',
  roomCode: 'Class code',
  qr: 'QR code of {url}',
});
