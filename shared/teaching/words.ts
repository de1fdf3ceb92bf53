import { faultCaption, repairCaption } from '../describe/captions/fault-caption.ts';
import { isFault, isRepair } from '../describe/fault-kinds.ts';
import { listText } from '../describe/lists.ts';
import { requestLabel } from '../describe/requests/request-label.ts';
import type { Command } from '../engine/command.ts';
import type { OperationRequest } from '../sim/operation.ts';

/** Text for lesson files that bring no captions or cards of their own. */
export const defaultWords = {
  load: 'Clients send requests to the nodes.',
  more: (count: number): string => `${count} more ${count === 1 ? 'step follows' : 'steps follow'}.`,
  compare: 'The same requests in other runs.',
  round: (number: number): string => `Round ${number}`,
  score: { ok: 'Requests succeeded', fail: 'Requests failed', damage: 'Things that went wrong' },
  mainRun: 'This class',
  number: (answer: string): string => `The answer is ${answer}.`,
  undecided: 'The run did not decide this question.',
  gradedOnPast: 'Graded on what happened before the question was asked.',
  partlyGradedOnPast: (count: number, of: number): string =>
    `In ${count} of ${of} clusters, graded on what happened before the question was asked.`,
  served: (ok: number, sent: number, group: string): string =>
    `${ok} of ${sent}${group === '' ? '' : ` on ${group}`}`,
  servedDuringFault: (counts: readonly string[]): string =>
    `Requests that succeeded during the fault: ${listText(counts)}.`,
  goalReached: 'The goal was reached.',
  staleRead: (writer: string, written: string, reader: string, returned: string): string =>
    `${writer} wrote ${written}. Then ${reader} read ${returned}: a stale read.`,
  failedRead: (writer: string, written: string, reader: string): string =>
    `${writer}’s write of ${written} was confirmed, but ${reader}’s read failed.`,
  survivor: (adder: string, item: string, remover: string): string =>
    `${adder}’s ${item} survived: ${remover}’s later remove had not seen that tag.`,
  cluster: (number: number): string => `Cluster ${number}`,
  botsSolution: 'One way, played by bots',
  goalMissed: 'The goal was not reached.',
  played: (first: string, others: readonly string[]): string =>
    `The lesson continued with “${first}”.${others.map((other) => ` “${other}” was shown too.`).join('')}`,
  unexplainedRead: (client: string | null): string =>
    `your moments do not explain ${client === null ? 'every' : `${client}’s`} read`,
  untested: 'Not tested',
};

/** A step as a caption. It says what is done, never how it turns out. */
export function stepCaption(command: Command): string {
  if (isFault(command)) return faultCaption(command);
  if (isRepair(command)) return repairCaption(command);
  if (command.kind === 'operate') return operationCaption(command.node, command.operation);
  return command.kind === 'timeout' ? `The election timer of ${command.node} fires.` : 'The cluster changes.';
}

function operationCaption(node: string, request: OperationRequest): string {
  switch (request.kind) {
    case 'lead':
      return `${request.key} is asked to become the leader.`;
    case 'join':
      return `${request.key} is asked to join the cluster.`;
    case 'leave':
      return `${request.key} is asked to leave the cluster.`;
    default:
      return `${node} sends a request: ${requestLabel(request)}.`;
  }
}
