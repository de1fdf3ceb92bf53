import type { Simulation } from '#shared/engine/api.ts';
import type { MessageBody } from '#shared/sim/node.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import { describeCommand } from '../../text/commands.ts';
import { nameCells } from '../../text/canvas-names.ts';
import { operationText, outcomeText } from '../../text/operations.ts';
import { exactTime } from '../../text/format.ts';
import { spacetimeWords as words } from './words.ts';
import type { Message, Sign } from './chunk.ts';
import type { DiagramItem } from './emphasis.ts';
import type { DiagramEvent } from './events.ts';

/** Says in words what the diagram draws. */
export class Teller {
  readonly #plan: Simulation['plan'];
  readonly #nodes: readonly NodeId[];
  readonly #texts = new WeakMap<MessageBody, string>();

  constructor({ plan, header }: Pick<Simulation, 'plan' | 'header'>) {
    this.#plan = plan;
    this.#nodes = header.nodes;
  }

  node(index: number | null): NodeId {
    return index === null ? words.everybody : (this.#nodes[index] ?? '');
  }

  /** A message in the words of its protocol or its client. */
  body(body: MessageBody): string {
    const known = this.#texts.get(body);
    if (known !== undefined) return known;
    const text = nameCells(this.#plan.describe(body));
    this.#texts.set(body, text);
    return text;
  }

  sign({ what }: Sign): string {
    if ('kind' in what) return describeCommand(what);
    return what.text === '' ? words.mark(what.name) : `${words.mark(what.name)}: ${what.text}`;
  }

  /** Describes an item in one line, with its times. */
  item(item: DiagramItem): string {
    switch (item.kind) {
      case 'message':
        return `${this.#route(item)} · ${timesOf(item)}`;
      case 'sign':
        return `${this.node(item.node)} · ${this.sign(item)} · ${exactTime(item.at)}`;
      case 'operation': {
        const { operation } = item;
        const { invoked, returned } = operation;
        const times =
          returned === null ? exactTime(invoked) : `${exactTime(invoked)} to ${exactTime(returned)}`;
        return `${operation.node} · ${operationText(operation)} · ${outcomeText(operation)} · ${times}`;
      }
    }
  }

  /** Describes one event of an item, for the table row that shows its time and node. */
  event({ item, isEnd }: DiagramEvent): string {
    switch (item.kind) {
      case 'message': {
        const text = this.body(item.body);
        if (isEnd) return words.takes(this.node(item.from), text);
        const { delivery } = item;
        const to = this.node(item.to);
        if (delivery === 'delivered' || delivery === 'under way') return words.sends(to, text);
        return words.loses(to, text, delivery);
      }
      case 'sign':
        return this.sign(item);
      case 'operation': {
        const text = operationText(item.operation);
        return isEnd ? words.ends(text, outcomeText(item.operation)) : words.asks(text);
      }
    }
  }

  #route({ from, to, body }: Message): string {
    return words.sent(this.node(from), this.node(to), this.body(body));
  }
}

function timesOf({ sentAt, leftAt, at, delivery, waits }: Message): string {
  const [sent, end] = [exactTime(sentAt), exactTime(at)];
  if (delivery === 'under way' && waits) return words.waits(sent, end);
  if (delivery === 'delivered' && leftAt > sentAt) return words.waited(sent, end, leftAt - sentAt);
  if (delivery === 'delivered') return words.took(sent, end, at - sentAt);
  return delivery === 'under way' ? words.underWay(sent, end) : words.lostAt(sent, end, delivery);
}
