import type { SceneLink } from '#shared/scene/model.ts';
import type { MessageFate } from '#shared/scene/message-sequence/model.ts';

const ORDINALS = ['1st', '2nd', '3rd'];
const seconds = (ms: number): string => `${Math.floor(ms / 1000)}\u00a0s`;

export const stageWords = {
  ordinal: (order: number): string => ORDINALS[order - 1] ?? `${order}th`,
  waiting: (ms: number): string => (ms < 1000 ? 'waiting' : `waiting ${seconds(ms)}`),
  after: (ms: number): string => ` after\u00a0${seconds(ms + 500)}`,
  times: (count: number): string => `${count}\u00a0×`,
  connected: 'connected',
  moreValues: (count: number): string => `+${count} more`,

  siblings: (values: readonly string[]): string => values.join(' and '),
  vectorClock: (value: string, clock: string): string => `${value} has the vector clock ${clock}`,
  sends: (sender: string, label: string): string => `${sender} sends “${label}”`,
  willSend: (sender: string, label: string): string => `${sender} is about to send “${label}”`,
  link: (from: string, to: string, label: string, cut: SceneLink['cut']): string => {
    const [sender, receiver] = cut === 'forward' ? [from, to] : [to, from];
    const direction = cut === 'forward' || cut === 'backward' ? `, from ${sender} to ${receiver}` : '';
    return `Between ${from} and ${to}: ${label}${direction}`;
  },
  nodes: (count: number): string => `${count} nodes`,
  messages: 'Messages, in order:',
  message: (what: string, from: string, to: string, fate: string): string =>
    `“${what}” from ${from} to ${to}${fate}`,
  fates: {
    delivered: '',
    'in-flight': ' is on its way',
    queued: ' waits to be sent again',
    blocked: ' stops at the partition',
    lost: ' is lost',
    'node-down': ' finds the node down',
  } satisfies Record<MessageFate, string>,
  resumed: ' gets through at last',
};
