import { draw } from '../../base/random.ts';
import type { Input } from '../../sim/protocol.ts';
import type { ClientRequest } from '../zookeeper/api.ts';
import {
  submitRequest,
  createClient,
  createClientStep,
  openHandle,
  type ClientEvent,
  type ClientStep,
} from '../zookeeper/handle.ts';
import type { ClientOutput } from '../zookeeper/link.ts';
import { cancelTimer, save } from '../common/step-context.ts';
import { sendMessage } from './step-context.ts';
import type { EnsembleShape, HBaseState, Purpose, StepContext } from './types.ts';

/** Lets this node's ZooKeeper server take an input, and carries out what it returns. */
export function stepEnsemble(ctx: StepContext, input: Input<EnsembleShape>): void {
  const { ensemble } = ctx.state;
  if (ensemble === null) return;
  const env = { now: ctx.now, random: nextDraw(ctx) };
  const { saves, outputs } = ctx.ensemble.step(ensemble, input, env);
  if (saves) save(ctx);
  for (const output of outputs) {
    switch (output.kind) {
      case 'send':
        sendMessage(ctx, output.to, { kind: 'ensemble', message: output.message });
        break;
      case 'reply':
        // Requests of the nodes' own processes have negative numbers, those of drivers positive ones.
        if (output.id < 0) {
          sendMessage(ctx, output.to, { kind: 'ensemble-answers', id: -output.id, frame: output.reply });
        } else {
          const reply = { kind: 'coordination', frame: output.reply } as const;
          ctx.outputs.push({ kind: 'reply', to: output.to, id: output.id, reply });
        }
        break;
      case 'set-timer':
        ctx.outputs.push({ ...output, timer: `ensemble:${output.timer}` });
        break;
      case 'cancel-timer':
        ctx.outputs.push({ kind: 'cancel-timer', timer: `ensemble:${output.timer}` });
        break;
      case 'mark':
        // The leader of the ensemble is not that of HBase, and its commits are no writes of anybody.
        if (output.mark.name !== 'leader' && output.mark.name !== 'commit') ctx.outputs.push(output);
        break;
      case 'close':
      case 'pipe':
      case 'halt':
        ctx.outputs.push(output);
        break;
    }
  }
}

/** Connects to ZooKeeper, if anything here has business with it. */
export function connect(ctx: StepContext): void {
  if (!isIdle(ctx.state)) withClient(ctx, openHandle);
}

/** True if neither a region server nor a master runs here. */
export function isIdle({ ordered, master }: HBaseState): boolean {
  return ordered === 'stopped' && master === null;
}

/** The processes' session is over with them: whoever starts here next has another. */
export function leaveZooKeeper(ctx: StepContext): void {
  const { state } = ctx;
  const { servers, timeout, connections } = state.client;
  state.client = { ...createClient(servers, timeout, false), connections };
  state.asked = {};
  for (const timer of ['zk-connect', 'zk-ping', 'zk-silence', 'self-abort', 'give-up'] as const)
    cancelTimer(ctx, timer);
}

/** Sends a request to ZooKeeper for this node's processes. `purpose` says what the reply is for. */
export function callZooKeeper(ctx: StepContext, request: ClientRequest, purpose: Purpose): void {
  withClient(ctx, (step) => {
    ctx.state.asked[`${submitRequest(step, request)}`] = purpose;
  });
}

/** One step of the processes' ZooKeeper client. Returns what it tells its user. */
export function withClient(ctx: StepContext, work: (step: ClientStep) => void): readonly ClientEvent[] {
  const step = createClientStep(ctx.state.client, nextDraw(ctx));
  work(step);
  for (const output of step.outputs) carryOut(ctx, output);
  return step.events;
}

function carryOut(ctx: StepContext, output: ClientOutput): void {
  if (output.kind === 'request') {
    sendMessage(ctx, output.to, { kind: 'ask-ensemble', id: output.id, frame: output.request });
  } else ctx.outputs.push(output);
}

function nextDraw(ctx: StepContext): number {
  return draw(ctx.random, ++ctx.draws);
}
