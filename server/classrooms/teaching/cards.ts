import { instructorRef } from '../../../shared/classroom/requesters.ts';
import { canonical } from '../../../shared/base/json.ts';
import type { NodeId, OperationRequest } from '../../../shared/sim/operation.ts';
import type { Cluster } from '../../clusters/cluster.ts';
import type { PersonId } from '../../clusters/seats/audience.ts';
import { newSecret } from '../../secrets.ts';
import type { Part } from '../acts/seated-cluster.ts';

/** An operation that the lesson wants from somebody. */
export type Card = {
  readonly cluster: Cluster;
  readonly person: PersonId;
  readonly node: NodeId;
  readonly request: OperationRequest;
};

/** Deals operations of a lesson to the people at their nodes, and lets bots ask them where nobody is or nobody does. */
export class Cards {
  readonly #present: () => readonly Part[];
  readonly #onChange: () => void;
  #dealt: readonly Card[] = [];
  #settled: (() => void) | null = null;

  /** `present`: the clusters that are played now. `onChange`: told when somebody has another card. */
  constructor(present: () => readonly Part[], onChange: () => void) {
    this.#present = present;
    this.#onChange = onChange;
  }

  get dealt(): readonly Card[] {
    return this.#dealt;
  }

  /** The card that somebody holds. */
  of(person: PersonId): Card | null {
    return this.#dealt.find((card) => card.person === person) ?? null;
  }

  /** Has an operation asked at a node of every cluster. Resolves when it was asked everywhere. */
  async deal(node: NodeId, request: OperationRequest): Promise<void> {
    const cards: Card[] = [];
    for (const { cluster } of this.#present()) {
      const person = cluster.seats.whoIsAt(node);
      if (person === null) ask(cluster, node, request);
      else cards.push({ cluster, person, node, request });
    }
    await new Promise<void>((resolve) => {
      this.#settled = resolve;
      this.#change(cards);
    });
  }

  /** Somebody has asked something. */
  asked(person: PersonId, request: OperationRequest): void {
    const card = this.of(person);
    if (card === null || canonical(card.request) !== canonical(request)) return;
    this.#change(this.#dealt.filter((other) => other !== card));
  }

  /** Bots ask what people have not. */
  makeUp(): void {
    for (const { cluster, node, request } of this.#dealt) ask(cluster, node, request);
    this.#change([]);
  }

  #change(dealt: readonly Card[]): void {
    this.#dealt = dealt;
    this.#onChange();
    if (dealt.length > 0) return;
    this.#settled?.();
    this.#settled = null;
  }
}

function ask(cluster: Cluster, node: NodeId, operation: OperationRequest): void {
  cluster
    .ask({ kind: 'operate', node, operation }, instructorRef(newSecret(16)), false)
    .catch(() => undefined);
}
