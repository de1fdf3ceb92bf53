<script lang="ts">
  import History from '@lucide/svelte/icons/history';
  import KeyRound from '@lucide/svelte/icons/key-round';
  import MonitorUp from '@lucide/svelte/icons/monitor-up';
  import SkipForward from '@lucide/svelte/icons/skip-forward';
  import { formatRoomCode } from '../../../../../shared/classroom/room-code.ts';
  import MakeLesson from '../../../features/lesson-from-run/MakeLesson.svelte';
  import { fetchRecording } from '../../../net/recordings.ts';
  import { clockTime, exactTime } from '../../../text/format.ts';
  import { isSolo } from '../../../ui/site.ts';
  import { consoleWords } from '../words.ts';
  import { rosterWords } from '../people/words.ts';
  import { pathOf } from '../../../ui/router.ts';
  import type { ClusterConsole } from '../state/cluster-console.svelte.ts';
  import Button from '../../../ui/Button.svelte';

  /** The room code, join URL, attendance, and links to the class's other screens. */
  let { clusterConsole }: { readonly clusterConsole: ClusterConsole } = $props();

  const words = consoleWords.header;
  const summary = $derived(clusterConsole.classroom.summary);
  /** Prefers the classroom's state: a single stopped cluster must not disable starting the next act. */
  const isOver = $derived(summary?.ended ?? clusterConsole.class?.ended ?? false);
  const address = $derived(clusterConsole.joinUrl?.replace(/^https?:\/\//, '') ?? '');
</script>

<header>
  {#if !isSolo}<div class="room">
      <h1>
        <span class="unseen">{consoleWords.title}: {words.room}</span>
        <span class="code mono">{formatRoomCode(clusterConsole.classroom.code)}</span>
      </h1>
      <p class="address">{words.join} <strong>{address}</strong></p>
    </div>{/if}
  <div class="facts">
    <p>
      {#if clusterConsole.classroom.isMany && summary !== null}
        <strong class="tabular" title={words.inClustersText}
          >{words.inClusters(summary.students, summary.clusters.length)}</strong
        >
      {:else}
        <strong class="tabular" title={words.peopleText}>
          {rosterWords.counter(clusterConsole.attendance.here, clusterConsole.attendance.seats)}
        </strong>
      {/if}
      <span class="recording">
        <span class="dot" class:ended={clusterConsole.class?.ended} aria-hidden="true"></span>
        {clusterConsole.class?.ended ? words.ended : words.recording}
      </span>
      <span class="clock tabular" title={words.clock}
        >{clusterConsole.class?.held
          ? exactTime(clusterConsole.live.now)
          : clockTime(clusterConsole.live.now)}</span
      >
    </p>
    <p class="system" title={words.usually(clusterConsole.system?.label ?? '')}>
      {clusterConsole.system?.title ?? ''} · {clusterConsole.workload?.title ?? ''}
      {#if clusterConsole.classroom.owner !== null}
        <span title={words.serverText}>{words.server(clusterConsole.classroom.owner.name)}</span>
      {/if}
    </p>
  </div>
  <nav aria-label={words.screens}>
    <Button
      tone="primary"
      href={pathOf({ name: 'screen', code: clusterConsole.classroom.code })}
      target="_blank"
      onclick={() => clusterConsole.classroom.checklist.tick('wall')}
    >
      {#snippet icon()}<MonitorUp size={20} aria-hidden="true" />{/snippet}
      {words.wall}
    </Button>
    <Button disabled={isOver} onclick={() => (clusterConsole.classroom.overlay = 'act')}>
      {#snippet icon()}<SkipForward size={18} aria-hidden="true" />{/snippet}
      {words.nextAct}
    </Button>
    {#if clusterConsole.classroom.lesson === null}
      <Button size="s" disabled={isOver} onclick={() => (clusterConsole.classroom.overlay = 'lessons')}
        >{words.lessons}</Button
      >
      <MakeLesson size="s" load={() => fetchRecording(clusterConsole.recording)} />
    {/if}
    <Button size="s" disabled={isOver} onclick={() => (clusterConsole.classroom.overlay = 'ask')}
      >{words.ask}</Button
    >
    <Button
      size="s"
      href={pathOf({ name: 'replay', id: clusterConsole.recording })}
      target="_blank"
      onclick={() => clusterConsole.classroom.checklist.tick('replay')}
    >
      {#snippet icon()}<History size={18} aria-hidden="true" />{/snippet}
      {words.replay}
    </Button>
    {#if !isSolo}<Button size="s" tone="quiet" onclick={() => (clusterConsole.classroom.overlay = 'links')}>
        {#snippet icon()}<KeyRound size={18} aria-hidden="true" />{/snippet}
        {words.links}
      </Button>{/if}
    {#if clusterConsole.classroom.owner?.killable === true}
      <Button
        size="s"
        tone="quiet"
        disabled={isOver}
        onclick={() => (clusterConsole.classroom.overlay = 'kill')}>{consoleWords.kill.open}</Button
      >
    {/if}
    <Button size="s" tone="quiet" disabled={isOver} onclick={() => (clusterConsole.classroom.overlay = 'end')}
      >{words.end}</Button
    >
  </nav>
</header>

<style>
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: var(--space-1) var(--space-3);
  }
  .room {
    line-height: 1.1;
  }
  .code {
    font-size: 1.875rem;
    font-weight: 800;
    letter-spacing: 0.02em;
    line-height: 1;
    white-space: nowrap;
  }
  .address {
    color: var(--ink-soft);
    font-size: var(--text-s);
    overflow-wrap: anywhere;
  }
  .facts {
    display: grid;
    gap: 2px;
    font-size: var(--text-s);
    line-height: 1.2;
    white-space: nowrap;
  }
  .facts p {
    display: flex;
    gap: var(--space-3);
  }
  .clock {
    min-width: 4.4rem;
  }
  .system {
    color: var(--ink-soft);
  }
  .dot {
    display: inline-block;
    width: 10px;
    height: 10px;
    margin-right: 3px;
    border-radius: 50%;
    background: var(--fail);
  }
  .dot.ended {
    background: var(--ink-faint);
    border-radius: 2px;
  }
  nav {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-1);
  }
  @media (max-width: 88rem) {
    nav :global(.button) {
      padding: 0 0.6rem;
      font-size: var(--text-s);
    }
  }
  @media (max-width: 64rem) {
    header {
      gap: var(--space-2);
    }
    nav {
      flex-wrap: nowrap;
      max-width: 100%;
      overflow-x: auto;
      padding: 3px;
    }
    nav :global(.button) {
      flex: none;
    }
  }
</style>
