import { defineMessages } from '#shared/text/define-messages.ts';

export const t = defineMessages({
  ordinal: '{order, plural, =1 {1st} =2 {2nd} =3 {3rd} other {#th}}',
  waiting: 'waiting',
  waitingFor: 'waiting {seconds}\u00a0s',
  after: '{outcome} after\u00a0{seconds}\u00a0s',
  connected: 'connected',
  moreValues: '+{count} more',
  nodes: '{count} nodes',

  vectorClock: '{value} has the vector clock {clock}',
  sends: '{sender} sends “{label}”',
  willSend: '{sender} is about to send “{label}”',
  link: 'Between {from} and {to}: {label}',
  oneWayLink: 'Between {from} and {to}: {label}, from {sender} to {receiver}',
  messages: 'Messages, in order: {list}',
  'message.delivered': '“{what}” from {from} to {to}',
  'message.in-flight': '“{what}” from {from} to {to} is on its way',
  'message.queued': '“{what}” from {from} to {to} waits to be sent again',
  'message.blocked': '“{what}” from {from} to {to} stops at the partition',
  'message.lost': '“{what}” from {from} to {to} is lost',
  'message.node-down': '“{what}” from {from} to {to} finds the node down',
  'message.resumed': '“{what}” from {from} to {to} gets through at last',
});
