<script lang="ts">
  import { authorOf, cellsIn } from '../../../../../../shared/canvas/picture.ts';
  import { longestWaitInSeconds } from '../../../../../../shared/canvas/strokes.ts';
  import { formatList } from '../../../../text/lists.ts';
  import Button from '../../../../ui/Button.svelte';
  import Sentence from '../../../../ui/Sentence.svelte';
  import type { InsideProps } from '../../modes/mode.ts';
  import LeadershipNotice from '../node/LeadershipNotice.svelte';
  import { ownStrokesOf } from '../node/own-strokes.ts';
  import { roleOf } from '../node/role.ts';
  import { trackerOf } from '../node/tracker-of.ts';
  import RoundLine from '../RoundLine.svelte';
  import { contentText, painterTextFor, placeText, routeText } from './inside-text.ts';
  import { t } from './messages.ts';

  /** What the node knows, in the canvas's own terms: its job, the student's strokes, its messages and its cells. */
  const { student, nodeView }: InsideProps = $props();

  const MESSAGES_SHOWN = 8;
  const CELLS_SHOWN = 6;

  const { view } = $derived(student.painting);
  const tracker = $derived(trackerOf(student, nodeView));
  const { role, hub, quorum } = $derived(tracker.workOf(nodeView));
  const painterText = $derived(painterTextFor(nodeView, view?.painter ?? ''));
  const messages = $derived(
    trackerOf(student, nodeView)
      .log.entries.slice(0, MESSAGES_SHOWN)
      .map((entry) => ({
        id: entry.id,
        route: routeText(entry),
        content: contentText(entry, painterText),
        seconds: Math.floor((nodeView.now - entry.lastAt) / 1000),
      })),
  );
  let showsAllCells = $state(false);

  function versionsText(versions: readonly string[]): string {
    const painters = formatList(versions.map((value) => painterText(authorOf(value))));
    return versions.length > 1
      ? t('cell.conflict', { count: versions.length, painters })
      : t('cell.painted', { painter: painters });
  }
</script>

{#if view !== null}
  {@const { size } = view.picture}
  {@const strokes = ownStrokesOf(nodeView, view, [])}
  {@const painted = cellsIn([nodeView.view], view.picture)
    .flatMap((versions, cell) => (versions.length === 0 || view.isHidden ? [] : [{ cell, versions }]))
    .sort((a, b) => b.versions.length - a.versions.length)}
  <div class="page">
    <LeadershipNotice role={roleOf(student.seat.nodeView ?? nodeView)} />
    <main>
      <div class="round"><RoundLine {student} {nodeView} {view} /></div>
      <section class="card">
        <h2 class="eyebrow">{t('job')}</h2>
        <p><Sentence parts={t.parts(`job.${role}`)} /></p>
        {#if hub !== null}
          <p>
            <Sentence parts={t.parts(`hub.${hub.kind}`, { count: nodeView.peers.length, node: hub.id })} />
          </p>
        {/if}
        {#if quorum !== null}<p><Sentence parts={t.parts('quorum', quorum)} /></p>{/if}
      </section>
      <section class="card">
        <h2 class="eyebrow">{t('strokes')}</h2>
        {#each strokes as stroke (stroke.cell)}
          <p>
            <b>{placeText(stroke.cell, size)}</b>
            {t(`stroke.${stroke.answer}`)}
            {#if stroke.waitedMs >= 1000}{t('stroke.waited', {
                seconds: longestWaitInSeconds([stroke]),
              })}{/if}
            {#if stroke.error !== null && stroke.answer !== 'taken'}<code lang="en">{stroke.error}</code>{/if}
          </p>
        {:else}
          <p>{t('strokes.none')}</p>
        {/each}
      </section>
      <section class="card">
        <h2 class="eyebrow">{t('messages')}</h2>
        {#each messages as { id, route, content, seconds } (id)}
          <p><small>{t('messages.age', { seconds })}</small> <b>{route}</b> {content}</p>
        {:else}
          <p>{t('messages.none')}</p>
        {/each}
      </section>
      <section class="card">
        <h2 class="eyebrow">{t('cells')}</h2>
        {#each showsAllCells ? painted : painted.slice(0, CELLS_SHOWN) as { cell, versions } (cell)}
          <p><b>{placeText(cell, size)}</b> {versionsText(versions)}</p>
        {:else}
          <p>{view.isHidden ? t('cells.hidden') : t('cells.none')}</p>
        {/each}
        {#if !showsAllCells && painted.length > CELLS_SHOWN}
          <Button onclick={() => (showsAllCells = true)}>{t('cells.all', { count: painted.length })}</Button>
        {/if}
      </section>
    </main>
  </div>
{/if}

<style>
  .page {
    position: relative;
  }
  main {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 20rem), 1fr));
    align-items: start;
    gap: 8px;
    max-width: 56rem;
    margin: 0 auto;
    padding: 8px 12px 16px;
    font-size: var(--text-s);
    line-height: 1.3;
    overflow-wrap: anywhere;
  }
  .round {
    grid-column: 1 / -1;
  }
  section {
    display: grid;
    gap: 8px;
    padding: 12px;
  }
  b,
  code {
    display: block;
  }
  small {
    float: right;
    color: var(--ink-soft);
  }
  code {
    color: var(--fail);
  }
</style>
