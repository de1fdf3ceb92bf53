import { keysOf } from '../../base/table.ts';
import type { NodeId } from '../../sim/operation.ts';
import { comparePlaces, describeConfig, priorityOf } from './config.ts';
import { resetElectionTimer } from './election-timer.ts';
import type { Message } from './messages.ts';
import { compare, knownPlace, lastOf } from './oplog.ts';
import { becomePrimary } from './primary.ts';
import { setTimer, save } from '../common/step-context.ts';
import { mark, send, type StepContext } from './step-context.ts';
import type { MemberState } from './types.ts';
import { describePlace } from './words.ts';

/** settings.catchUpTakeoverDelayMillis. */
const CATCH_UP_TAKEOVER_DELAY_MS = 30_000;

type VoteRequest = Extract<Message, { kind: 'request-votes' }>;

/** No primary has been heard from within the election timeout. */
export function onElectionTimer(ctx: StepContext): void {
  resetElectionTimer(ctx);
  campaign(ctx, 'it has no news of a primary');
}

/** Answers a request for a vote. Unlike in etcd, a voter that hears a primary grants it all the same. */
export function onRequestVotes(ctx: StepContext, from: NodeId, message: VoteRequest): void {
  const { state } = ctx;
  const refusal = refuse(state, from, message);
  if (refusal === null && !message.dryRun) {
    state.vote = { term: message.term, candidate: from };
    save(ctx);
    resetElectionTimer(ctx);
  }
  send(ctx, from, { kind: 'vote', dryRun: message.dryRun, campaign: message.term, refusal });
}

export function onVote(ctx: StepContext, from: NodeId, message: Extract<Message, { kind: 'vote' }>): void {
  const { campaign } = ctx.state;
  if (campaign === null || campaign.dryRun !== message.dryRun || campaign.term !== message.campaign) return;
  if (Object.hasOwn(campaign.votes, from)) return;
  campaign.votes[from] = message.refusal === null;
  if (message.refusal !== null) mark(ctx, 'role', `${from} refuses ${ctx.state.self}: ${message.refusal}`);
  tally(ctx);
}

/**
 * Plans to take over from a primary of lower priority one election timeout from now, or later from one that has
 * not caught up with this member (TopologyCoordinator::_updatePrimaryFromHBDataV1).
 */
export function considerTakeover(ctx: StepContext): void {
  const { state } = ctx;
  if (state.takeover || state.campaign !== null) return;
  const outranks = outranksPrimary(state);
  if (!outranks && !isAheadOfCatchUp(state)) return;
  state.takeover = true;
  // The delay grows with the rank; but only the first member can have another priority than the rest.
  setTimer(ctx, 'takeover', outranks ? state.knobs.electionTimeoutMillis : CATCH_UP_TAKEOVER_DELAY_MS);
}

/** A takeover is for a member that is as far as any it knows of. */
export function onTakeoverTimer(ctx: StepContext): void {
  const { state } = ctx;
  if (!state.takeover) return;
  state.takeover = false;
  if (!state.others.every((other) => compare(knownPlace(state, other), lastOf(state)) <= 0)) return;
  if (outranksPrimary(state)) campaign(ctx, 'its priority is higher than the primary’s');
  else if (isAheadOfCatchUp(state)) campaign(ctx, 'the primary has not caught up with it');
}

/** Asks first whether it could win, and without a majority leaves it at that: no term is used up. */
function campaign(ctx: StepContext, because: string): void {
  const { state } = ctx;
  if (state.role !== 'secondary' || priorityOf(state.set, state.knobs, state.self) === 0) return;
  // Votes that were asked for before are not waited for any longer (vote_requester.cpp: one election timeout).
  state.campaign = null;
  const inSight = state.set.voters.filter((voter) => voter === state.self || state.peers[voter]?.up === true);
  if (inSight.length < state.set.majority) return;
  state.campaign = { dryRun: true, term: state.term, votes: { [state.self]: true } };
  mark(ctx, 'role', `${state.self} asks whether it could win an election: ${because}`);
  requestVotes(ctx);
}

function requestVotes(ctx: StepContext): void {
  if (tally(ctx)) return;
  for (const voter of ctx.state.set.voters) requestVote(ctx, voter);
}

/** Requests a vote from a voter that has not replied, also after the connection of an earlier request has closed. */
export function requestVote(ctx: StepContext, voter: NodeId): void {
  const { campaign, set } = ctx.state;
  if (campaign === null || Object.hasOwn(campaign.votes, voter) || !set.voters.includes(voter)) return;
  const config = set.place === undefined ? {} : { config: set.place };
  send(ctx, voter, {
    kind: 'request-votes',
    dryRun: campaign.dryRun,
    last: lastOf(ctx.state),
    ...config,
  });
}

/** Ends the round when a majority has answered alike. */
function tally(ctx: StepContext): boolean {
  const { state } = ctx;
  if (state.campaign === null) return false;
  const { dryRun, votes } = state.campaign;
  const answers = keysOf(votes);
  const granted = answers.filter((voter) => votes[voter] === true);
  if (granted.length >= state.set.majority) {
    if (dryRun) stand(ctx);
    else becomePrimary(ctx, granted);
    return true;
  }
  if (answers.length - granted.length > state.set.voters.length - state.set.majority) state.campaign = null;
  return false;
}

function stand(ctx: StepContext): void {
  const { state } = ctx;
  state.term++;
  state.primary = null;
  state.vote = { term: state.term, candidate: state.self };
  save(ctx);
  state.campaign = { dryRun: false, term: state.term, votes: { [state.self]: true } };
  mark(ctx, 'role', `${state.self} stands for election in term ${state.term}`);
  requestVotes(ctx);
}

/** Why a vote is refused, in the words of MongoDB's log; null where it is granted. */
function refuse(
  state: MemberState,
  candidate: NodeId,
  { term, dryRun, last, config = { term: 0, version: 1 } }: VoteRequest,
): string | null {
  if (term < state.term) return `candidate's term (${term}) is lower than mine (${state.term})`;
  const { place } = state.set;
  if (place !== undefined && comparePlaces(config, place) < 0) {
    return `candidate's config with ${describeConfig(config)} is older than mine with ${describeConfig(place)}`;
  }
  const own = lastOf(state);
  if (compare(last, own) < 0) {
    const places = `candidate's last applied OpTime: ${describePlace(last)}, my last applied OpTime: ${describePlace(own)}`;
    return `candidate's data is staler than mine. ${places}`;
  }
  if (!dryRun && state.vote !== null && state.vote.term >= term) {
    return `already voted for another candidate (${state.vote.candidate}) this term (${term})`;
  }
  const better = state.role === 'arbiter' ? betterPrimary(state, candidate) : null;
  return better === null ? null : `can see a healthy primary (${better}) of equal or greater priority`;
}

/** The primary that an arbiter holds to, so that two members that cannot hear each other do not take turns. */
function betterPrimary(state: MemberState, candidate: NodeId): NodeId | null {
  const { primary, set, knobs } = state;
  if (primary === null || primary === candidate || state.peers[primary]?.up !== true) return null;
  return priorityOf(set, knobs, primary) >= priorityOf(set, knobs, candidate) ? primary : null;
}

/** True if the primary still catches up, nothing being written in its term yet, and lacks what this member has. */
function isAheadOfCatchUp(state: MemberState): boolean {
  const { role, primary, set, knobs, self, term } = state;
  if (role !== 'secondary' || primary === null || knobs.catchUpTimeoutMillis === 0) return false;
  const own = lastOf(state);
  const isElectable = priorityOf(set, knobs, self) > 0;
  return isElectable && own.term < term && compare(knownPlace(state, primary), own) < 0;
}

function outranksPrimary(state: MemberState): boolean {
  const { primary, set, knobs, self } = state;
  if (state.role !== 'secondary' || primary === null) return false;
  return priorityOf(set, knobs, self) > priorityOf(set, knobs, primary);
}
