import { instructorRef } from '../../../../../shared/classroom/requesters.ts';
import type { ClientPayload } from '../../../../../shared/wire/events.ts';
import type { BotLoad, InstructorCommand, PeopleAction } from '../../../../../shared/wire/watch.ts';
import type { RequestResult, Connection } from '../../../net/connection.ts';
import { newRequestId } from '../../../net/request-id.ts';
import { askToSignIn, signInToken } from '../../../net/sign-in.ts';
import { SyncState } from '../../../net/sync-state.svelte.ts';
import { sendInstructorRequest } from './send-instructor-request.ts';
import { ControlStatuses, type Outcome } from './control-statuses.svelte.ts';
import { actWords } from '../acts/words.ts';

const TOO_LATE = { ok: false, code: 'offline' } as const;

/** Where a console's commands go. */
export interface Reach {
  /** True while they are for every cluster of the act. */
  readonly isEverywhere: boolean;
  /** The commands that do everywhere what this one does in the cluster in view. */
  translate(command: InstructorCommand): readonly InstructorCommand[];
}

/** The commands that this console gives while it looks at one cluster, to that one or to every cluster of the act. */
export class Commands extends ControlStatuses {
  readonly #connection: Pick<Connection, 'request'>;
  readonly #sync: SyncState;
  readonly #reach: Reach;
  #closed = false;

  constructor(connection: Pick<Connection, 'request' | 'on' | 'onStatus'>, reach: Reach) {
    super();
    this.#connection = connection;
    this.#sync = new SyncState(connection, 'recording');
    this.#reach = reach;
  }

  /** Another cluster is in view: nothing that was meant for this one may reach it. */
  close(): void {
    this.#closed = true;
    this.#sync.stop();
  }

  /** Gives commands in order, each after the one before was recorded. True when none was refused. */
  give(control: string, ...commands: readonly InstructorCommand[]): Promise<boolean> {
    const { isEverywhere } = this.#reach;
    const meant = isEverywhere ? commands.flatMap((command) => this.#reach.translate(command)) : commands;
    return this.#giveAll(control, meant, isEverywhere ? 'everywhere' : 'command');
  }

  /** Ends every cluster, and with them the class. */
  end(control: string): Promise<boolean> {
    return this.#giveAll(control, [{ kind: 'end' }], 'everywhere');
  }

  async step(control: string, by: ClientPayload<'step'>['by']): Promise<boolean> {
    return this.#request(control, 'step', { by });
  }

  async people(control: string, action: PeopleAction): Promise<boolean> {
    return this.#request(control, 'people', action);
  }

  /** Has everybody look at a moment, virtual milliseconds, or with null at the present. */
  async show(control: string, at: number | null): Promise<boolean> {
    return this.#request(control, 'show', { at });
  }

  async bots(control: string, load: BotLoad): Promise<boolean> {
    return this.#request(control, 'bots', { load });
  }

  /** Kills the server that has the class. No answer is the sign that it is dead. */
  async killServer(control: string): Promise<boolean> {
    return this.settle(control, async () => {
      const kill = () => {
        const signIn = signInToken();
        return this.#connection.request('kill', signIn === null ? {} : { signIn });
      };
      let answer = await kill();
      if (!answer.ok && answer.code === 'not-allowed' && (await askToSignIn())) answer = await kill();
      return answer.ok || answer.code !== 'no-answer' ? answer : { ok: true };
    });
  }

  /** The new secret; null when it was refused. */
  async rotate(control: string): Promise<string | null> {
    let secret: string | null = null;
    await this.settle(control, async () => {
      const answer = await this.#connection.request('rotate', {});
      if (answer.ok) secret = answer.secret;
      return answer;
    });
    return secret;
  }

  /** Asks once: a step that is asked twice would go two steps. */
  #request<E extends 'step' | 'people' | 'show' | 'bots'>(
    control: string,
    event: E,
    payload: ClientPayload<E>,
  ): Promise<boolean> {
    return this.settle(control, async () =>
      this.#closed ? TOO_LATE : this.#connection.request(event, payload),
    );
  }

  #giveAll(
    control: string,
    commands: readonly InstructorCommand[],
    event: 'command' | 'everywhere',
  ): Promise<boolean> {
    return this.settle(control, async () => {
      let outcome: Outcome = { ok: true };
      for (const command of commands) {
        const answer = await this.#record(event, command);
        if (!answer.ok) return answer;
        if ('refused' in answer && answer.refused.length > 0)
          outcome = { ok: true, note: actWords.notEverywhere(answer.refused) };
      }
      return outcome;
    });
  }

  async #record(
    event: 'command' | 'everywhere',
    command: InstructorCommand,
  ): Promise<RequestResult<'command' | 'everywhere'>> {
    if (this.#closed) return TOO_LATE;
    const payload = { ref: instructorRef(newRequestId()), command };
    return sendInstructorRequest(() => this.#connection.request(event, payload), {
      sync: this.#sync,
      isObsolete: () => this.#closed,
    });
  }
}
