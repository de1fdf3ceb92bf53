import { unreachable } from '../../base/assert.ts';
import type { NodeId } from '../../sim/operation.ts';
import { BROKEN_PIPE } from '../common/admin-task.ts';
import { endLastResorts, forceRemovals, startAssassination } from './last-resorts.ts';
import type { MovementMessage } from './messages.ts';
import { endMovement, onStreamed, startMovement } from './movement.ts';
import { endRemoval, onRestored, onRowsOfRemoved, startRemoval } from './removal.ts';
import { giveRows, takeRows } from './streams.ts';
import { statusOf } from './statuses.ts';
import { answerTool } from './tool.ts';
import { send, type StepContext } from './step-context.ts';
import type { Tool, ToolRequest } from './membership.ts';
import type { Reply } from './requests.ts';

/** An administrator starts a new node, decommissions one or has a dead one removed; or asks once more how it goes. */
export function onToolRequest(ctx: StepContext, tool: Tool, request: ToolRequest): void {
  const { movement, removal, lastResorts = [], moved } = ctx.state;
  const isSame = (other: Tool | undefined): boolean => other?.node === tool.node && other.id === tool.id;
  if (moved !== undefined && isSame(moved)) answerTool(ctx, tool, moved.reply);
  else if ([movement, removal, ...lastResorts].some((task) => isSame(task?.tool))) {
    answerTool(ctx, tool, { kind: 'moving' });
  } else if (request.again) {
    // This node has crashed meanwhile, and the tool's connection with it.
    answerTool(ctx, tool, { kind: 'move-failed', class: 'info', error: BROKEN_PIPE });
  } else startTool(ctx, tool, request);
}

/**
 * A node that was removed although it runs hears of it and stops (service/StorageService.java, handleStateRemoving);
 * what tools have asked of it ends with it.
 */
export function stopIfRemoved(ctx: StepContext): void {
  const { state } = ctx;
  const status = statusOf(state, state.self);
  if (status !== 'REMOVING' && status !== 'LEFT') return;
  const { movement, removal } = state;
  const lost: Reply = { kind: 'move-failed', class: 'info', error: BROKEN_PIPE };
  if (movement?.stage === 'announce' || movement?.stage === 'stream') endMovement(ctx, movement, lost);
  if (removal !== undefined) endRemoval(ctx, removal, lost);
  endLastResorts(ctx, lost);
}

/** Rows on their way, and word of them. */
export function onMovementMessage(ctx: StepContext, from: NodeId, message: MovementMessage): void {
  switch (message.kind) {
    case 'stream-ask':
      giveRows(ctx, from, message, true);
      return;
    case 'stream-rows':
      takeRows(ctx, from, message);
      if (!message.asked) send(ctx, from, { kind: 'stream-taken', id: message.id });
      else {
        onStreamed(ctx, from, message.id);
        onRowsOfRemoved(ctx, from, message.id);
      }
      return;
    case 'stream-taken':
      onStreamed(ctx, from, message.id);
      return;
    case 'restored':
      onRestored(ctx, from, message.node);
      return;
    default:
      unreachable(message);
  }
}

function startTool(ctx: StepContext, tool: Tool, request: ToolRequest): void {
  switch (request.kind) {
    case 'join':
    case 'leave':
      startMovement(ctx, tool, request.kind);
      return;
    case 'remove':
      startRemoval(ctx, tool, request.node);
      return;
    case 'force':
      forceRemovals(ctx, tool);
      return;
    case 'assassinate':
      startAssassination(ctx, tool, request.node);
      return;
    default:
      unreachable(request);
  }
}
