<script lang="ts">
  import { isSinglePlayer } from '#shared/text/catalogue.ts';
  import SystemBanner from '#client/src/live/SystemBanner.svelte';
  import { t as common } from '#client/src/text/messages.ts';
  import { groupName } from '#client/src/text/names.ts';
  import { t } from '../messages.ts';
  import type { StudentState } from '../state/student-state.svelte.ts';
  import GroupShape from '#client/src/ui/GroupShape.svelte';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import type SeatMenu from './SeatMenu.svelte';
  import Icon from '#client/src/ui/Icon.svelte';
  import { arrowLeft, crown, menu } from '#client/src/ui/icons.ts';
  import type { RoleBadge } from '../modes/mode.ts';
  import { seatMenu } from '../node/cards.ts';
  import LostVoteNotice from '../question/LostVoteNotice.svelte';

  /** The student's name, and from the class's first round their node and group. */
  type Props = {
    readonly student: StudentState;
    readonly awake: boolean;
    readonly badge: RoleBadge | null;
    /** Takes the place of the cluster's number. */
    readonly team?: string | null;
    /** Leads from the node's internals back to the lesson or the copy; null where there is no such way. */
    readonly onback: (() => void) | null;
    readonly onclass: () => void;
  };
  let { student, awake, badge, team = null, onback, onclass }: Props = $props();

  /** Somebody who plays alone has no connection, and their page has a header of its own above this one. */
  const isAlone = isSinglePlayer();

  let menuOpen = $state(false);
  let hasFailed = $state(false);
  let Menu = $state.raw<typeof SeatMenu | null>(null);
  const connection = $derived(student.connection);
  const word = $derived(connection.word);
  const part = $derived(student.seat.part);
  const hasNode = $derived(!student.isBeforeFirstRound);
  const node = $derived(student.seat.nodeView?.id ?? '');
  /** A class that shares nodes in the lobby gets a larger cluster for its round. */
  const isLobby = $derived((student.painting.view ?? student.round.view)?.phase === 'lobby');
  const others = $derived(isLobby ? 0 : (part?.sharing ?? 0));
  const group = $derived(student.group);
  const activity = $derived(student.lesson.activity);
  const place = $derived(activity?.role ?? (group === null ? null : groupName(group)));
  const places = $derived([
    ...(badge === null ? [] : [badge.label]),
    ...(place !== null ? [place] : activity === null ? [common('noGroup')] : []),
    ...(part !== null && part.clusters > 1
      ? [team ?? t('cluster', { number: part.cluster, total: part.clusters })]
      : []),
  ]);

  async function openMenu(): Promise<void> {
    try {
      Menu ??= (await seatMenu()).default;
      menuOpen = true;
      hasFailed = false;
    } catch {
      hasFailed = true;
    }
  }
</script>

<header class={['h-stack gap-3', { leader: badge?.isLeader, alone: isAlone }]}>
  {#if onback !== null}
    <button
      type="button"
      class="back centered"
      aria-label={t(activity === null ? 'backToCopy' : 'backToLesson')}
      onclick={onback}
    >
      <Icon path={arrowLeft} size={24} />
    </button>
  {:else if hasNode && (group !== null || activity === null)}
    <GroupShape {group} size={isAlone ? 28 : 40} />
  {/if}
  <div class="who">
    <h1 class="truncate">
      {#if hasNode}<span class="node">{others === 0 ? node : t('sharedNode', { node, others })}</span>{/if}
      <span translate="no" class="name text-soft">{student.seat.summary?.name ?? ''}</span>
    </h1>
    <p class={['group text-soft text-strong text-xs', { steady: badge !== null }]}>
      {#each hasNode ? places : [] as place, index (index)}
        <span>{index === 0 ? '' : '· '}<LessonText text={place} inline /></span>
      {/each}
    </p>
  </div>
  {#if badge?.isLeader}<Icon path={crown} size={28} />{/if}
  {#if !isAlone && word !== null}
    <p class="line h-stack text-soft text-strong text-xs">
      <span class="dot" aria-hidden="true"></span>{word}
    </p>
  {/if}
  <button class="centered" type="button" aria-label={t('menu')} onclick={openMenu}>
    <Icon path={menu} size={24} />
  </button>
  <div class={['notices', { indented: onback !== null }]}>
    <SystemBanner {connection} />
    {#if student.voting.lost !== null}
      <LostVoteNotice lost={student.voting.lost} ondismiss={() => student.voting.dismissLost()} />
    {/if}
    {#if hasFailed}<p class="failed" role="alert">{common('loadFailed')}</p>{/if}
  </div>
</header>

{#if Menu !== null}<Menu bind:open={menuOpen} {student} {awake} {onclass} />{/if}

<style>
  header {
    position: sticky;
    top: 0;
    z-index: 20;
    min-height: 3.5rem;
    padding: env(safe-area-inset-top) var(--space-1) 0 var(--space-3);
    background: var(--surface);
    border-bottom: 3px solid var(--group, var(--line));
  }
  .leader {
    --ink: var(--on-leader);
    --ink-soft: var(--on-leader);
    --ok: var(--on-leader);
    --on-ink: var(--leader);
    --sunken: transparent;
    background: var(--leader);
    color: var(--on-leader);
  }
  .who {
    flex: 1;
    min-width: 0;
    line-height: 1.2;
  }
  .alone {
    --target: 2.25rem;
    min-height: 0;
  }
  .alone .who {
    display: flex;
    align-items: baseline;
    gap: var(--space-2);
  }
  .alone h1 {
    flex: none;
    max-width: 50%;
  }
  h1 {
    /* Room for the marks above and below letters, which would be cut off with what is too long. */
    line-height: 1.6;
    font-size: var(--text-m);
    font-weight: 500;
  }
  .node {
    font-weight: 800;
  }
  .group span {
    display: inline-block;
    margin-right: 0.3em;
    overflow-wrap: anywhere;
  }
  /* A role can change under a finger, so it must not change the bar's height. */
  .steady {
    overflow: hidden;
    white-space: nowrap;
    text-overflow: ellipsis;
  }
  .steady span {
    display: inline;
  }
  .dot {
    width: 0.75rem;
    height: 0.75rem;
    border: 2px solid var(--ink-soft);
    border-radius: 50%;
  }
  /* On a narrow phone the dot says enough, and the group and cluster fit on one line. */
  @media (max-width: 22rem) {
    header {
      gap: var(--space-2);
    }
    .line {
      gap: 0;
      font-size: 0;
    }
  }
  /* With a font twice as large the node and the name matter more than the dot. */
  @media (max-width: 16rem) {
    .dot {
      width: 12px;
      height: 12px;
    }
  }
  /* Over the bar, between its buttons, so that a notice never moves what can be tapped. */
  .notices {
    position: absolute;
    inset: env(safe-area-inset-top) calc(var(--target) + var(--space-1)) auto 0;
    display: grid;
    min-height: calc(100% - env(safe-area-inset-top));
    line-height: 1.2;
  }
  .indented {
    left: calc(var(--target) + var(--space-4));
  }
  .notices > :global(div) {
    gap: 8px;
    padding: 2px 8px;
    font-size: var(--text-xs);
    overflow-wrap: anywhere;
  }
  .failed {
    background: var(--surface);
    padding: var(--space-2) var(--space-3);
    color: var(--fail);
  }
  button {
    width: var(--target);
    height: var(--target);
    border: 0;
    border-radius: var(--radius-m);
    background: none;
  }
  button:hover {
    background: var(--sunken);
  }
  .back,
  .back:hover {
    background: var(--ink);
    color: var(--on-ink);
  }
</style>
